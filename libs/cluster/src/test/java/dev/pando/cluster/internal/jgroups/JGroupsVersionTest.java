package dev.pando.cluster.internal.jgroups;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JGroupsVersionTest {

    @Test
    void theVersionThatWeTestWithIsTaken() {
        assertThatCode(JGroupsVersion::check).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({"5,4,5.4.10", "5,6,5.6.0", "6,5,6.5.0"})
    void anotherOneIsNamedWithWhatToDo(int major, int minor, String version) {
        assertThatIllegalStateException()
                .isThrownBy(() -> JGroupsVersion.check(major, minor, version))
                .withMessageStartingWith("JGroups " + version + " is on the class path")
                .withMessageContaining("needs 5.5")
                .withMessageContaining("org.jgroups:jgroups");
    }
}
