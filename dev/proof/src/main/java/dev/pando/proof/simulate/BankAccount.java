package dev.pando.proof.simulate;

import dev.pando.Action;
import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Job;
import dev.pando.core.ExitReason;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/// The entity of [SimulatedBank]. Its state lists all that it has handled, so that a lost, repeated or reordered
/// request shows.
record BankAccount(String id) implements Entity<BankAccount.Request, BankAccount.Book> {

    static final long OPENING_BALANCE = 1_000;

    /// What an order does besides being listed.
    enum Way {
        TRANSFER,
        /// Transfers, and then leaves memory.
        TRANSFER_AND_STOP,
        /// Transfers by a timer.
        SCHEDULE,
        /// Cancels the last scheduled transfer.
        CANCEL,
        /// Performs a [Receipt].
        RECEIPT,
        /// Starts a [Charge].
        CHARGE,
        /// Adds a transfer, and then throws.
        THROW
    }

    /// @param number of its order
    record Transfer(int number, String from, String to, long cents) {}

    /// @param orders the numbers of the orders
    /// @param scheduled the numbers of the orders whose timers are set
    /// @param strayTimers the numbers of the timers that arrived twice, or after their cancellation
    record Book(
            long balance,
            List<Integer> orders,
            List<Transfer> sent,
            List<Transfer> received,
            List<Integer> scheduled,
            List<Integer> strayTimers,
            List<Charged> outcomes) {}

    sealed interface Request {}

    /// Answers with its position in [Book#orders], from 1.
    record Order(Way way, Transfer transfer, Duration delay) implements Request, Ask<BankAccount, Integer> {

        int number() {
            return transfer.number();
        }
    }

    record Read() implements Request, Ask<BankAccount, List<Integer>> {}

    record Credit(Transfer transfer) implements Request, Ask<BankAccount, Void> {}

    record Due(Transfer transfer) implements Request {}

    /// A resource that gets each run of a [Receipt]: the number of its order, and its id.
    record Printer(BiConsumer<Integer, String> print) {}

    record Receipt(int number) implements Action {
        @Override
        public void run(String id) {
            Self.resource(Printer.class).print().accept(number, id);
        }
    }

    /// The outcome of a [Charge].
    ///
    /// @param result differs for each run that returns
    record Charged(int number, int result) implements Request {}

    /// A resource that counts, for each order, the results that its [Charge] has returned.
    record Provider(Map<Integer, Integer> results) {
        Charged nextResult(int number) {
            return new Charged(number, results.merge(number, 1, Integer::sum));
        }
    }

    record Charge(int number, Duration time) implements Job<Charged> {
        @Override
        public Charged run(String id) {
            Self.sleep(time);
            return Self.resource(Provider.class).nextResult(number);
        }

        @Override
        public Charged failed(String error) {
            return Self.resource(Provider.class).nextResult(number);
        }
    }

    @Override
    public Book init() {
        return new Book(OPENING_BALANCE, List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
    }

    @Override
    public Step<Book> handle(Request request, Book book) {
        Draft draft = new Draft(book);
        return switch (request) {
            case Read read -> Step.reply(read, book.orders(), book);
            case Order order -> {
                carryOut(order, draft);
                draft.orders.add(order.number());
                yield order.way() == Way.TRANSFER_AND_STOP
                        ? Step.stop(order, draft.orders.size(), ExitReason.normal(), draft.book())
                        : Step.reply(order, draft.orders.size(), draft.book());
            }
            case Credit credit -> {
                draft.balance += credit.transfer().cents();
                draft.received.add(credit.transfer());
                yield Step.reply(credit, draft.book());
            }
            case Charged outcome -> {
                draft.outcomes.add(outcome);
                yield Step.noReply(draft.book());
            }
            case Due(Transfer transfer) -> {
                if (draft.scheduled.remove(Integer.valueOf(transfer.number()))) {
                    send(transfer, draft);
                } else {
                    draft.strayTimers.add(transfer.number());
                }
                yield Step.noReply(draft.book());
            }
        };
    }

    private void carryOut(Order order, Draft draft) {
        switch (order.way()) {
            case TRANSFER, TRANSFER_AND_STOP -> send(order.transfer(), draft);
            case SCHEDULE -> {
                draft.scheduled.add(order.number());
                effects().setTimer("order " + order.number(), order.delay(), new Due(order.transfer()));
            }
            case CANCEL -> {
                if (!draft.scheduled.isEmpty()) {
                    effects().cancelTimer("order " + draft.scheduled.removeLast());
                }
            }
            case RECEIPT -> effects().perform(new Receipt(order.number()));
            case CHARGE -> effects().start(new Charge(order.number(), order.delay()));
            case THROW -> {
                send(order.transfer(), draft);
                throw new IllegalArgumentException("order " + order.number() + " is invalid");
            }
        }
    }

    private void send(Transfer transfer, Draft draft) {
        draft.balance -= transfer.cents();
        draft.sent.add(transfer);
        effects().send(new BankAccount(transfer.to()), new Credit(transfer));
    }

    /// A mutable copy of a book.
    private static final class Draft {

        long balance;
        final List<Integer> orders;
        final List<Transfer> sent;
        final List<Transfer> received;
        final List<Integer> scheduled;
        final List<Integer> strayTimers;
        final List<Charged> outcomes;

        Draft(Book book) {
            balance = book.balance();
            orders = new ArrayList<>(book.orders());
            sent = new ArrayList<>(book.sent());
            received = new ArrayList<>(book.received());
            scheduled = new ArrayList<>(book.scheduled());
            strayTimers = new ArrayList<>(book.strayTimers());
            outcomes = new ArrayList<>(book.outcomes());
        }

        Book book() {
            return new Book(balance, orders, sent, received, scheduled, strayTimers, outcomes);
        }
    }
}
