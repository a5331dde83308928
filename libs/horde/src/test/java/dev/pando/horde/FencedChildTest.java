package dev.pando.horde;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The durable copy that stays after a partition may be the one that the store has fenced.
class FencedChildTest {

    /// With passivation the other copy has ended, and left no record, long before the partition heals.
    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void theSurvivorOfAPartitionAnswersReadsFromTheStoredState(int passivateAfterSeconds) {
        SupervisorOptions options = Accounts.DEFAULTS
                .intensity(0, Duration.ofSeconds(5))
                .passivateAfter(Duration.ofSeconds(passivateAfterSeconds));
        try (Accounts accounts = new Accounts(1, options)) {
            accounts.call("n1", "ada", new Account.Deposit(5));
            Pid first = accounts.start("n1", "ada");
            String owner = first.node().name();
            DistributedSupervisor supervisor = accounts.on(owner);
            accounts.nodes.partition(List.of(owner));
            supervisor.node().spawn(() -> {
                while (supervisor.node().isAlive(first)) {
                    Self.cast(first, new Account.Touch());
                    Self.sleep(Duration.ofSeconds(1));
                }
            });
            accounts.nodes.runFor(Duration.ofSeconds(20));
            accounts.call(accounts.otherThan(first), "ada", new Account.Deposit(2));
            accounts.nodes.runFor(Duration.ofSeconds(30));
            assertThat(supervisor.lookup("ada")).contains(first);

            accounts.nodes.heal();
            accounts.nodes.runFor(Duration.ofSeconds(30));

            Pid survivor = accounts.start(owner, "ada");
            assertThat(accounts.nodes.call(supervisor.node(), () -> Self.call(survivor, new Account.Balance())))
                    .isEqualTo(7);
        }
    }

    @Test
    void aMoveIsNotFollowedByARestart() {
        try (Accounts accounts = new Accounts(1, Accounts.DEFAULTS)) {
            String to = accounts.otherThan(accounts.start("n1", "ada"));
            DistributedSupervisor target = accounts.on(to);
            accounts.nodes.run(target.node(), () -> target.move("ada", NodeName.of(to), Accounts.TIMEOUT));
            Pid moved = accounts.start(to, "ada");

            accounts.nodes.runFor(Duration.ofSeconds(10));

            assertThat(target.lookup("ada")).contains(moved);
        }
    }
}
