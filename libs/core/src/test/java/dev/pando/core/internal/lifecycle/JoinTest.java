package dev.pando.core.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.ChildSpec;
import dev.pando.core.Node;
import dev.pando.core.ProcessBody;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class JoinTest {

    private record Discovery() implements ProcessBody, Join.Participant {
        @Override
        public void run() {}

        @Override
        public boolean discovers() {
            return true;
        }
    }

    @Test
    @Timeout(60)
    void noThreadSeesAGapBetweenTheStartOfATreeAndItsSearch() {
        Supervisor tree = Supervisor.of(Strategy.ONE_FOR_ONE, ChildSpec.of("discovery", new Discovery()));
        try (Node node = Node.start("alpha")) {
            AtomicReference<Join> current = new AtomicReference<>(new Join(node));
            var _ = current.get().start(tree);
            Thread starter = Thread.ofPlatform().start(() -> {
                for (int i = 0; i < 50_000; i++) {
                    Join join = new Join(node);
                    var _ = join.start(tree);
                    current.set(join);
                    var _ = join.search("hosts");
                }
            });
            int gaps = 0;
            while (starter.isAlive()) {
                gaps += current.get().isDiscovering() ? 0 : 1;
            }

            assertThat(gaps).isZero();
        }
    }
}
