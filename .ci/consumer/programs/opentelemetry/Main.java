import dev.pando.core.*;
import dev.pando.opentelemetry.*;
import io.opentelemetry.api.*;

class Main {

    static void main() {
        OpenTelemetryTracing.bind(OpenTelemetry.noop());
        try (Node node = Node.start("alpha")) {
            IO.println("opentelemetry: traces the messages of " + node.name());
        }
    }
}
