package dev.pando.bench.pekko;

import dev.pando.bench.savina.Banking;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/// The teller of [Banking], and its accounts.
final class PekkoBanking {

    private sealed interface ToAccount {}

    private record Transfer(ActorRef<ToAccount> target, long amount) implements ToAccount {}

    private record Deposit(ActorRef<ToAccount> source, long amount) implements ToAccount {}

    private record Deposited() implements ToAccount {}

    private record Close() implements ToAccount {}

    private sealed interface ToTeller {}

    private record Transferred() implements ToTeller {}

    private record Closed(int account, long balance) implements ToTeller {}

    private final List<ActorRef<ToAccount>> accounts;
    private final CompletableFuture<Long> result;
    private int transfersLeft;
    private int closed;
    private long sum;

    static Behavior<?> create(Banking banking, CompletableFuture<Long> result) {
        return Behaviors.<ToTeller>setup(
                context -> Behaviors.receiveMessage(new PekkoBanking(context, banking, result)::receive));
    }

    private PekkoBanking(ActorContext<ToTeller> context, Banking banking, CompletableFuture<Long> result) {
        this.result = result;
        transfersLeft = banking.transfers();
        accounts = IntStream.range(0, banking.accounts())
                .mapToObj(number -> context.spawnAnonymous(Account.create(number, context.getSelf())))
                .toList();
        banking.order(
                (source, target, amount) -> accounts.get(source).tell(new Transfer(accounts.get(target), amount)));
    }

    private Behavior<ToTeller> receive(ToTeller message) {
        switch (message) {
            case Transferred _ -> {
                if (--transfersLeft == 0) {
                    accounts.forEach(account -> account.tell(new Close()));
                }
            }
            case Closed(int account, long balance) -> {
                sum += (account + 1) * balance;
                if (++closed == accounts.size()) {
                    result.complete(sum);
                    return Behaviors.stopped();
                }
            }
        }
        return Behaviors.same();
    }

    /// Defers messages in a queue while it waits. With a `StashBuffer`, each `unstashAll` would stash again all
    /// messages behind the next transfer.
    private static final class Account {
        private final int number;
        private final ActorRef<ToAccount> self;
        private final ActorRef<ToTeller> teller;
        private final Queue<ToAccount> deferred = new ArrayDeque<>();
        private boolean waiting;
        private boolean closed;
        private long balance;

        static Behavior<ToAccount> create(int number, ActorRef<ToTeller> teller) {
            return Behaviors.setup(
                    context -> Behaviors.receiveMessage(new Account(number, context.getSelf(), teller)::receive));
        }

        private Account(int number, ActorRef<ToAccount> self, ActorRef<ToTeller> teller) {
            this.number = number;
            this.self = self;
            this.teller = teller;
        }

        private Behavior<ToAccount> receive(ToAccount message) {
            if (waiting && !(message instanceof Deposited)) {
                deferred.add(message);
                return Behaviors.same();
            }
            handle(message);
            while (!waiting && !deferred.isEmpty()) {
                handle(deferred.remove());
            }
            return closed ? Behaviors.stopped() : Behaviors.same();
        }

        private void handle(ToAccount message) {
            switch (message) {
                case Transfer(ActorRef<ToAccount> target, long amount) -> {
                    balance -= amount;
                    waiting = true;
                    target.tell(new Deposit(self, amount));
                }
                case Deposit(ActorRef<ToAccount> source, long amount) -> {
                    balance += amount;
                    source.tell(new Deposited());
                }
                case Deposited _ -> {
                    waiting = false;
                    teller.tell(new Transferred());
                }
                case Close _ -> {
                    closed = true;
                    teller.tell(new Closed(number, balance));
                }
            }
        }
    }
}
