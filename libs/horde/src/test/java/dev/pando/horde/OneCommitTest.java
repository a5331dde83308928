package dev.pando.horde;

import static dev.pando.horde.Wallets.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.StateNotStored;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A state and its answers are one transaction, and no answer leaves before it.
@Tag("slow")
class OneCommitTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    @AutoClose
    private final Wallets wallets = new Wallets();

    private final Node node = wallets.node();

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void theAnswerOfAWorkerWaitsForTheCommit(String where) {
        Pid wallet = wallets.pid(wallets.keyOn(where));
        wallets.store.fail(Duration.ofSeconds(10));

        Object outcome = wallets.outcome(() -> node.call(wallet, new Wallet.AddByWorker(1, Duration.ZERO), TIMEOUT));

        assertThat(StateNotStored.in((ExitReason) outcome).map(StateNotStored::outcome))
                .contains(StateNotStored.Outcome.NOT_CONFIRMED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void theAnswerOfAWorkerArrivesWhenTheStoreIsAvailable(String where) {
        Pid wallet = wallets.pid(wallets.keyOn(where));

        assertThat(wallets.outcome(() -> node.call(wallet, new Wallet.AddByWorker(1, SECOND))))
                .isEqualTo(1);
    }

    @Test
    void theAnswerOfAWorkerIsDroppedIfTheHandlerThrows() {
        assertThat(wallets.outcome(() -> wallets.router().call("a", new Wallet.AddAndFail(1), TIMEOUT)))
                .isInstanceOf(ExitReason.Crash.class);
        assertThat(wallets.coins("a")).isEmpty();
    }

    @Test
    void theAnswerOfAWorkerLeavesIfTheServerStopsGracefully() {
        Pid wallet = wallets.pid("a");

        assertThat(wallets.outcome(() -> node.call(wallet, new Wallet.AddAndStop(1))))
                .isEqualTo(1);
        assertThat(wallets.coins("a")).containsExactly(1);
    }

    @Test
    void theStatesFromInitAndRestoreAreStored() {
        List<Wallet.State> seen = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            wallets.run(() -> {
                Pid wallet = node.start(new Wallet("counting"));
                seen.add(node.call(wallet, new Wallet.Read()));
                node.exit(wallet, ExitReason.killed());
            });
        }

        assertThat(seen)
                .extracting(Wallet.State::serial)
                .containsOnly(seen.getFirst().serial());
        assertThat(seen).extracting(Wallet.State::starts).containsExactly(1, 2, 3);
    }

    @Test
    void aStartThatChangesNothingWritesNothing() {
        wallets.call(() -> node.start(new Wallet("a")));
        int before = wallets.writes;

        wallets.call(() -> node.start(new Wallet("a")));

        assertThat(wallets.writes).isEqualTo(before);
    }

    @Test
    void aChangeInPlaceIsStored() {
        wallets.run(() -> {
            Pid wallet = node.start(new Wallet("a"));
            node.call(wallet, new Wallet.Clear());
            node.call(wallet, new Wallet.AddInPlace(7));
            node.exit(wallet, ExitReason.killed());
        });

        assertThat(wallets.coins("a")).containsExactly(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void aCallOfVoidIsAnsweredWithNull(String where) {
        String key = wallets.keyOn(where);

        for (int repeat = 0; repeat < 2; repeat++) {
            assertThat(wallets.outcome(() -> wallets.router().callOnce("k", key, new Wallet.Clear(), TIMEOUT)))
                    .isNull();
            Pid former = wallets.pid(key);
            wallets.run(() -> node.exit(former, ExitReason.killed()));
        }
    }
}
