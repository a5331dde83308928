package dev.pando.donations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Optional;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;

class ClientKeyTest {

    private static ClientKey key(String text) {
        return new ClientKey(Optional.of("office"), text);
    }

    /// The first 128 bits of the SHA-256 of the key as it was sent.
    @Test
    void theFirstUseOfAKeyHasTheIdOfRelease02() {
        assertThat(key("abc").id()).isEqualTo("api-ba7816bf8f01cfea414140de5dae2223");
        assertThat(key("\"abc\"").id()).isEqualTo("api-6cc43f858fbb763301637b5af970e2a4");
    }

    @Property(tries = 1_000)
    void everyKeyAndItsQuotedFormHaveTheSameIds(
            @ForAll @Chars({'a', ' ', '"', '\\', '$', '1'}) @StringLength(max = 7) String rest) {
        String bare = "k" + rest;
        String quoted = '"' + bare.replace("\\", "\\\\").replace("\"", "\\\"") + '"';

        assertThat(key(quoted).clientId()).isEqualTo(key(bare).clientId());
        assertThat(Set.copyOf(Submission.Key.of(key(quoted)).ids()))
                .hasSize(3)
                .isEqualTo(Set.copyOf(Submission.Key.of(key(bare)).ids()));
    }

    @Test
    void theLengthOfAKeyDoesNotCountItsQuotes() {
        assertThat(key('"' + "a".repeat(200) + '"').toString()).doesNotContain("aaaaaaaa");
        assertThatIllegalArgumentException().isThrownBy(() -> key("a".repeat(201)));
        assertThatIllegalArgumentException().isThrownBy(() -> key("\"\""));
    }
}
