package dev.pando.proof.chaos.grants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.NodeName;
import dev.pando.core.Token;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class FencedSinkTest {

    private static Token token(long stamp) {
        return new Token(stamp, NodeName.of("node1"), 1);
    }

    @Test
    void aLowerTokenIsRefusedForItsKeyAlone() {
        try (FencedSink fence = new FencedSink(false)) {
            assertThat(fence.admits("a", token(2))).isTrue();
            assertThat(fence.admits("a", token(1))).isFalse();
            assertThat(fence.admits("b", token(1))).isTrue();
        }
    }

    @Test
    void anOpenOneLetsEverybodyIn() {
        try (FencedSink fence = new FencedSink(true)) {
            assertThat(fence.admits("a", token(2))).isTrue();
            assertThat(fence.admits("a", token(1))).isTrue();
        }
    }
}
