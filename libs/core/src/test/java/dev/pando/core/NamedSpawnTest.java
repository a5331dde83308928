package dev.pando.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class NamedSpawnTest {

    @Test
    void aPlainProcessHoldsItsNameWhenSpawnReturns() throws Exception {
        try (Node node = Node.start("alpha")) {
            Name desk = new Name("desk");
            CompletableFuture<String> received = new CompletableFuture<>();
            node.spawn(() -> received.complete(Self.receive(String.class)), desk);

            assertThatIllegalStateException()
                    .isThrownBy(() -> node.spawn(() -> {}, desk))
                    .withMessageContaining("desk");
            node.send(desk, "hello");
            assertThat(received.get()).isEqualTo("hello");
        }
    }
}
