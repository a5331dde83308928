package dev.pando.core.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class RecordInternerTest {
    record User(String id, String email) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof User user && user.id.equals(id);
        }

        @Override
        public int hashCode() {
            return id.hashCode();
        }
    }

    @Test
    void aRecordThatIsEqualByItsIdKeepsItsOtherFields() {
        Codec codec = Codec.builder().roots(User.class).build();

        for (String email : List.of("old", "new")) {
            assertThat(codec.decode(User.class, codec.encode(new User("1", email)))
                            .email())
                    .isEqualTo(email);
        }
    }
}
