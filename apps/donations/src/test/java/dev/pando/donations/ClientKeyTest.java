package dev.pando.donations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Optional;
import java.util.Random;
import java.util.Set;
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

    @Test
    void everyKeyAndItsQuotedFormHaveTheSameIds() {
        var random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            var bare = new StringBuilder("k");
            random.ints(random.nextInt(8), 0, 6).forEach(at -> bare.append("a \"\\$1".charAt(at)));
            String quoted = '"' + bare.toString().replace("\\", "\\\\").replace("\"", "\\\"") + '"';

            assertThat(key(quoted).clientId())
                    .as(quoted)
                    .isEqualTo(key(bare.toString()).clientId());
            assertThat(Set.copyOf(Submission.Key.of(key(quoted)).ids()))
                    .as(quoted)
                    .hasSize(3)
                    .isEqualTo(
                            Set.copyOf(Submission.Key.of(key(bare.toString())).ids()));
        }
    }

    @Test
    void theLengthOfAKeyDoesNotCountItsQuotes() {
        assertThat(key('"' + "a".repeat(200) + '"').toString()).doesNotContain("aaaaaaaa");
        assertThatIllegalArgumentException().isThrownBy(() -> key("a".repeat(201)));
        assertThatIllegalArgumentException().isThrownBy(() -> key("\"\""));
    }
}
