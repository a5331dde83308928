package dev.pando.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PidTest {

    @Test
    void aPidIsReadAsItWasWritten() {
        Pid pid = new Pid(NodeName.of("node.one@10.0.0.1"), Long.MAX_VALUE, 17);

        assertThat(Pid.of(pid.toString())).isEqualTo(pid);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<>", "<a@b>", "<a@b.1>", "a@b.1.2", "<a b@c.1.2>", "<a@b.?.2>", "<a@b.1.x>", "<..>"})
    void otherTextIsRefused(String text) {
        assertThatThrownBy(() -> Pid.of(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("pid '" + text + "'");
    }
}
