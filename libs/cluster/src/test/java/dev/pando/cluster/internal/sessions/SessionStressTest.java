package dev.pando.cluster.internal.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Echo;
import dev.pando.cluster.NodeDown;
import dev.pando.cluster.NodeUp;
import dev.pando.cluster.Waits;
import dev.pando.core.Notice;
import dev.pando.core.Pid;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Everything at once, by chance.
@Tag("slow")
class SessionStressTest extends SessionsFixture {

    private static boolean isOf(Party party, Notice notice) {
        return notice.equals(party.up())
                || (notice instanceof NodeDown down && notice.equals(party.down(down.reason())));
    }

    private static void assertAlternating(long seed, List<Party> parties, BlockingQueue<Object> heard) {
        for (Party party : parties) {
            List<Notice> own = heard.stream()
                    .map(Notice.class::cast)
                    .filter(notice -> isOf(party, notice))
                    .toList();
            for (int i = 0; i < own.size(); i++) {
                assertThat(own.get(i))
                        .as("seed %d, notice %d of %s", seed, i, own)
                        .isInstanceOf(i % 2 == 0 ? NodeUp.class : NodeDown.class);
            }
        }
    }

    private void chaos(long seed) throws InterruptedException {
        SplittableRandom random = new SplittableRandom(seed);
        List<Party> parties = List.of(join("a"), join("b"), join("c"));
        List<BlockingQueue<Object>> heard = new ArrayList<>();
        List<Pid> echos = new ArrayList<>();
        for (Party party : parties) {
            heard.add(notices(party));
            echos.add(party.node().start(new Echo()));
        }
        FaultyEngine[] all = parties.stream().map(Party::engine).toArray(FaultyEngine[]::new);
        for (int step = 0; step < 200; step++) {
            Party one = parties.get(random.nextInt(3));
            int other = random.nextInt(3);
            FaultyEngine.Wire wire = one.engine().to(parties.get(other).engine());
            switch (random.nextInt(6)) {
                case 0 -> FaultyEngine.meet(all);
                case 1 -> one.engine().sees(all);
                case 2 -> one.engine().sees(one.engine());
                case 3 -> wire.hold(random.nextBoolean());
                case 4 -> wire.lose(1);
                default -> one.node().send(echos.get(other), "noise");
            }
        }

        for (Party party : parties) {
            for (FaultyEngine there : all) {
                party.engine().to(there).hold(false);
                party.engine().to(there).lose(0);
            }
            party.engine().sees(party.engine());
        }
        FaultyEngine.meet(all);
        for (Party party : parties) {
            assertThat(party.cluster().awaitMembers(3, Waits.DEADLINE))
                    .as("seed %d, %s", seed, party)
                    .isTrue();
        }
        for (int i = 0; i < 3; i++) {
            for (Pid echo : echos) {
                assertThat(parties.get(i).say(echo, "x")).as("seed %d", seed).startsWith("x");
            }
            assertAlternating(seed, parties, heard.get(i));
        }
    }

    @Test
    void noOrderOfViewsPartitionsAndHoldsMakesATwiceUpOrSilentNode() throws InterruptedException {
        for (long seed = 1; seed <= 8; seed++) {
            chaos(seed);
            close();
            nodes.clear();
        }
    }
}
