package dev.pando.payments;

import dev.pando.Action;
import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Pando;
import dev.pando.cluster.Cluster;
import dev.pando.core.Call;
import dev.pando.core.ChildSpec;
import dev.pando.core.From;
import dev.pando.core.GenServer;
import dev.pando.core.Handoff;
import dev.pando.core.Node;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.Placement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/// Prints a line for each effect.
@SpringBootApplication(proxyBeanMethods = false)
public class Payments {

    static final String EFFECT = "effect ";
    private static final Duration TIMEOUT = Duration.ofSeconds(28);

    record Charge(int payment) implements Call<Boolean> {}

    record Card() implements GenServer<Charge, Boolean> {
        @Override
        public Boolean init() {
            return true;
        }

        @Override
        public Step<Boolean> handle(Charge charge, Boolean none) {
            IO.println(EFFECT + "charge " + charge.payment());
            Self.sleep(Duration.ofMillis(300));
            return Step.reply(charge, true, none);
        }
    }

    record Book(int payment, int millis) implements Call<Integer> {}

    /// Numbers its payments, and replies from a callback.
    record Customer() implements GenServer<Book, Integer>, Handoff.AsIs<Integer> {
        @Override
        public Integer init() {
            return 0;
        }

        @Override
        public Step<Integer> handle(Book book, Integer count) {
            IO.println(EFFECT + "booking " + book.payment());
            From<Integer> caller = Self.from(book);
            Node node = Self.node();
            CompletableFuture.delayedExecutor(book.millis(), TimeUnit.MILLISECONDS)
                    .execute(() -> node.reply(caller, count));
            return Step.noReply(count + 1);
        }
    }

    record Receipt(int id) implements Entity<Receipt.Issue, Boolean> {
        record Issue() implements Ask<Receipt, Void> {}

        record Mail(int payment) implements Action {
            @Override
            public void run(String id) throws InterruptedException {
                IO.println(EFFECT + "mail " + payment);
                Thread.sleep(1_000);
            }
        }

        @Override
        public Boolean init() {
            return false;
        }

        @Override
        public Step<Boolean> handle(Issue issue, Boolean issued) {
            effects().perform(new Mail(id));
            return Step.reply(issue, true);
        }
    }

    @RestController
    record Api(
            @Qualifier("cards") DistributedSupervisor cards,
            @Qualifier("customers") DistributedSupervisor customers,
            Pando pando) {

        @GetMapping("/pay/{customer}/{payment}/{millis}")
        int pay(
                @PathVariable("customer") String customer,
                @PathVariable("payment") int payment,
                @PathVariable("millis") int millis) {
            cards.router().call(customer, new Charge(payment), TIMEOUT);
            int number = customers.router().call(customer, new Book(payment, millis), TIMEOUT);
            pando.call(new Receipt(payment), new Receipt.Issue());
            return number;
        }

        @GetMapping("/members")
        int members() {
            return Math.min(
                    cards.members(TIMEOUT).active().size(),
                    customers.members(TIMEOUT).active().size());
        }
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Payments.class, arguments);
    }

    @Bean
    DistributedSupervisor cards(Cluster cluster) {
        return DistributedSupervisor.of(
                cluster, "cards", Placement.consistentHash(), id -> ChildSpec.of(id, new Card()));
    }

    @Bean
    DistributedSupervisor customers(Cluster cluster) {
        return DistributedSupervisor.of(
                cluster, "customers", Placement.consistentHash(), id -> ChildSpec.of(id, new Customer()));
    }

    @Bean
    SecurityFilterChain open(HttpSecurity http) {
        return http.build();
    }
}
