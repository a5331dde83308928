package dev.pando.entities.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.Ask;
import dev.pando.Pando;
import dev.pando.RegionalEntity;
import dev.pando.core.Step;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class InMemoryPandoTest {

    @Test
    void runsEntitiesAndActionsInRealTimeAndStartsEmpty() throws InterruptedException {
        var mailer = new Cart.Mailer(new LinkedBlockingQueue<>());
        Pando.Builder builder = Pando.builder(Cart.class, Cart.Stock.class).resource(mailer);

        for (int run = 0; run < 2; run++) {
            try (Pando pando = InMemoryPando.start(builder)) {
                assertThat(pando.ids(Cart.class)).isEmpty();
                assertThat(pando.call(new Cart("ada"), new Cart.Add("tea"))).isEqualTo(1);
                pando.send(new Cart("ada"), new Cart.CheckOut());

                assertThat(mailer.sent().poll(1, TimeUnit.MINUTES)).isEqualTo("ordered");
                assertThat(pando.cluster().address()).isEmpty();
            }
        }
    }

    record Visits(String region, String page) implements RegionalEntity<Visits.Count, Long> {
        record Count() implements Ask<Visits, Long> {}

        @Override
        public Long init() {
            return 0L;
        }

        @Override
        public Step<Long> handle(Count count, Long visits) {
            return Step.reply(count, visits + 1, visits + 1);
        }
    }

    @Test
    void theOneNodeRunsTheEntitiesOfAllRegions() {
        try (Pando pando = InMemoryPando.start(Visits.class)) {
            assertThat(pando.call(new Visits("eu", "home"), new Visits.Count())).isOne();
            assertThat(pando.call(new Visits("us", "home"), new Visits.Count())).isOne();
            assertThat(pando.ids(Visits.class, "us")).containsExactly(new Visits("us", "home"));
        }
    }
}
