package dev.pando.global;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.ExitReason;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Registration.Registered;
import dev.pando.global.internal.VoterServer;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What is promised when the disks of voters fail.
@Tag("slow")
class BrokenDiskTest extends CouncilFixture {

    private static final Duration LIMIT = Council.LIMIT;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static boolean register(Council council, int on, Object key, Pid pid) {
        return council.on(on, () -> council.registry(on).register(key, pid, "value")) instanceof Registered;
    }

    private static boolean votes(Council council, int i) {
        return council.node(i).whereis(VoterServer.name("names")).isPresent();
    }

    @Test
    void aVoterWhoseDiskFailsEndsAndGoesOnFromItWhenItIsRepaired() {
        council = new Council(1, 4, 3);
        Pid holder = council.holder(4);
        register(council, 4, "before", holder);
        int leader = council.leader();
        NodeName broken = NodeName.of("n" + leader);

        council.disks.damage(broken);
        assertThat(register(council, 4, "meanwhile", holder)).isTrue();
        council.until(() -> !votes(council, leader), LIMIT);
        council.nodes.runFor(LIMIT);
        Pid here = council.holder(leader);
        assertThat(register(council, leader, "by a node whose voter is gone", here))
                .isTrue();

        council.disks.repair(broken);
        council.until(() -> votes(council, leader), LIMIT);
        council.nodes.crash("n" + (leader % 3 + 1));
        assertThat(register(council, 4, "after", holder)).isTrue();
        council.until(() -> council.knows(leader, "after", Optional.of(holder)), LIMIT);
        assertThat(council.registry(leader).count()).isEqualTo(4);
    }

    @Test
    void theLogOfAnotherVoterIsRefusedAtTheStart() {
        council = Council.of(3);
        GlobalConfig.Disks shared = (_, registry) -> council.disks.open(NodeName.of("n1"), registry);
        council.on(1, () -> council.registryOf(1, "shared", shared));

        assertThat(council.refused(2, () -> council.registryOf(2, "shared", shared)))
                .asString()
                .contains("is the log of the voter n1@localhost; give n2@localhost a folder of its own");
    }

    @Test
    void registrationsSurviveAFailureOfAllDisks() {
        council = new Council(1, 4, 3);
        Pid holder = council.holder(4);
        register(council, 4, "before", holder);

        for (int i = 1; i <= 3; i++) {
            council.disks.damage(NodeName.of("n" + i));
        }
        assertThat(council.refused(4, () -> council.registry(4).register("new", holder, 1, TIMEOUT)))
                .isInstanceOf(ExitReason.NoQuorum.class);
        for (int i = 1; i <= 3; i++) {
            council.disks.repair(NodeName.of("n" + i));
        }

        assertThat(council.on(4, () -> council.registry(4).read("before", LIMIT)))
                .hasValueSatisfying(entry -> assertThat(entry.pid()).isEqualTo(holder));
        assertThat(register(council, 4, "after", holder)).isTrue();
    }
}
