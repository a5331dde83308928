package com.example.finance;

import static org.mockito.Mockito.*;

import dev.pando.core.*;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DonorTest {
    interface Mailer {
        void send(String to, String text);
    }

    record Donor(String name) implements GenServer<Donor.Pledge, Long> {
        record Pledge(long cents) implements Call<Void> {}

        record Remind() implements Notice {}

        @Override
        public Long init() {
            return 0L;
        }

        @Override
        public Step<Long> handle(Pledge pledge, Long due) {
            Self.resource(Mailer.class).send(name, "Thank you");
            Self.sendAfter(Duration.ofDays(7), new Remind());
            return Step.reply(pledge, due + pledge.cents());
        }

        @Override
        public Step<Long> handleInfo(Signal signal, Long due) {
            if (signal instanceof Remind) {
                Self.resource(Mailer.class).send(name, due + " cents are due");
            }
            return Step.noReply(due);
        }
    }

    final Mailer mailer = mock();

    @Test
    void thanksAtOnce() {
        try (Node node = Node.start("test", Protocols.of(Donor.class), Resources.of(mailer))) {
            node.call(node.start(new Donor("ada")), new Donor.Pledge(500));
            verify(mailer).send("ada", "Thank you");
        }
    }

    @Test
    void remindsAfterAWeek() {
        try (Simulation simulation = Simulation.of(17)) {
            Node node = simulation.start("test", Protocols.of(Donor.class), Resources.of(mailer));
            simulation.run(node, () -> node.call(node.start(new Donor("ada")), new Donor.Pledge(500)));

            simulation.runFor(Duration.ofDays(6));
            verify(mailer, never()).send("ada", "500 cents are due");
            simulation.runFor(Duration.ofDays(2));
            verify(mailer).send("ada", "500 cents are due");
        }
    }
}
