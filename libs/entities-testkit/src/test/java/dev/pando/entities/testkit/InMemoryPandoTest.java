package dev.pando.entities.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.Pando;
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
}
