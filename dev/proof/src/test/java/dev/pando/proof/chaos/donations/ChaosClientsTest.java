package dev.pando.proof.chaos.donations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.pando.cli.Json;
import dev.pando.proof.chaos.donations.ChaosClientLine.Total;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ChaosClientsTest {

    private static final ChaosGift GIFT = new ChaosGift(1, ChaosGift.Kind.PLAIN, "JPY", new BigDecimal("700"));

    private final ChaosClients clients = new ChaosClients(new ChaosBooks(1, 1, _ -> GIFT));

    private void hear(ChaosClientLine line) throws JsonProcessingException {
        clients.hear(Json.mapper().writerFor(ChaosClientLine.class).writeValueAsString(line));
    }

    @Test
    void whatTheClientsTellIsInTheBooks() throws Exception {
        hear(new ChaosClientLine.Tried(1, ChaosErrand.GIVE, 1, 0, Optional.empty(), false, 1, 1, 2));
        assertThat(clients.await(ChaosBooks::isSettled, 0)).isFalse();

        Thread other = Thread.ofVirtual().start(() -> {
            try {
                hear(new ChaosClientLine.Tried(1, ChaosErrand.GIVE, 1, 201, Optional.of("JPY 700"), false, 1, 3, 4));
            } catch (JsonProcessingException e) {
                throw new IllegalStateException(e);
            }
        });
        assertThat(clients.await(ChaosBooks::isSettled, 20)).isTrue();
        other.join();
        hear(new ChaosClientLine.Totals(1, Map.of("JPY", new Total(1, new BigDecimal("700")))));

        assertThat(clients.<List<?>>read(
                        books -> books.compare(List.of(new ChaosBooks.Row(GIFT.donor(), "JPY", GIFT.amount())))))
                .isEmpty();
    }

    @Test
    void aLineThatCannotBeReadIsShown() {
        assertThatIllegalStateException()
                .isThrownBy(() -> clients.hear("{oops"))
                .withMessageContaining("{oops");
    }
}
