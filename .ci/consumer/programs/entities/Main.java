import dev.pando.*;
import dev.pando.core.Step;
import java.nio.file.Files;
import java.nio.file.Path;

class Main {

    record Counter(String id) implements Entity<Counter.Add, Long> {
        record Add(long n) implements Ask<Counter, Long> {}

        public Long init() {
            return 0L;
        }

        public Step<Long> handle(Add add, Long sum) {
            return Step.reply(add, sum + add.n(), sum + add.n());
        }
    }

    static void main(String[] arguments) throws Exception {
        try (Pando pando = Pando.start(Files.createTempDirectory(Path.of("target"), "data"), Counter.class)) {
            IO.println("entities: " + pando.call(new Counter("ada"), new Counter.Add(1)));
        }
    }
}
