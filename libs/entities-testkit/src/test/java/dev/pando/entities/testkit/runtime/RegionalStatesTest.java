package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.EntityException;
import dev.pando.entities.testkit.SimulatedEntities;
import dev.pando.testkit.Regions;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `Pando.states` with one node in each of three regions.
@Tag("slow")
final class RegionalStatesTest extends RuntimeFixture {

    /// More than one page.
    private static final int WALLETS = 1001;

    @Test
    void statesComeFromAllPagesOfAllRegionsOrTheListFails() {
        cluster = SimulatedEntities.start(1, 3, Regions.threeContinents(), Wallet.class);
        Map<Wallet, Long> cents = new LinkedHashMap<>();
        cents.put(new Wallet("eu", "w1"), 7L);
        IntStream.rangeClosed(1, WALLETS).forEach(i -> cents.put(new Wallet("us", "w" + i), (long) i));
        cluster.runOn("n2", pando -> cents.forEach((wallet, sum) -> pando.send(wallet, new Wallet.Add(sum, ""))));
        cluster.runFor(SECOND.multipliedBy(3));

        for (String node : cluster.nodes().names()) {
            cluster.runOn(
                    node,
                    pando -> assertThat(pando.states(Wallet.class)
                                    .map(state -> Map.entry(
                                            state.getKey(), state.getValue().cents())))
                            .containsExactlyInAnyOrderElementsOf(cents.entrySet()));
        }

        cluster.nodes().partitionRegion("us");
        cluster.runOn(
                "n1",
                pando -> assertThat(failure(() -> pando.states(Wallet.class).forEach(_ -> {}))
                                .reason())
                        .isEqualTo(EntityException.Reason.UNAVAILABLE));
    }
}
