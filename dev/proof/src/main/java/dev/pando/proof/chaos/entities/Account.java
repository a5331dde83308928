package dev.pando.proof.chaos.entities;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// An account with a journal of all its changes. It deduplicates nothing, so a repeated change shows in the journal.
/// Its balance may be negative. Every second account also writes its changes to the [Tables].
record Account(int number) implements Entity<Account.Request, Account.Journal> {

    /// The longest delay of a timer.
    static final int HOLD_MILLIS_MAX = 2_000;

    sealed interface Request {}

    record Deposit(long order, int cents) implements Request, Ask<Account, Receipt> {}

    record Redeem(long order, int cents, long voucher) implements Request, Ask<Account, Receipt> {}

    record Deadlock(long order, int cents) implements Request, Ask<Account, Receipt> {}

    /// Debits this account, and credits another one by a message.
    record Transfer(long order, int cents, int to) implements Request, Ask<Account, Receipt> {}

    /// Debits this account, and credits it again by a timer.
    record Hold(long order, int cents) implements Request, Ask<Account, Receipt> {}

    record Credit(long order, int cents, long dueMillis) implements Request, Ask<Account, Void> {}

    record Read() implements Request, Ask<Account, Receipt> {}

    record ReadJournal() implements Request, Ask<Account, Journal> {}

    /// @param credit whether a message or a timer has made it, as the second half of its order
    /// @param cents negative for a debit
    /// @param lateMillis how long after it was due a credit arrived
    record Entry(long order, boolean credit, int cents, long lateMillis) {}

    /// Identifies one state of an account.
    ///
    /// @param version the length of the journal
    /// @param lastOrder that of the last entry, or 0
    record Receipt(int version, long balance, long lastOrder) {}

    record Journal(long balance, List<Entry> entries) {

        static final Journal EMPTY = new Journal(0, List.of());

        Journal with(Entry entry) {
            List<Entry> longer = new ArrayList<>(entries);
            longer.add(entry);
            return new Journal(balance + entry.cents(), longer);
        }

        Receipt receipt() {
            return new Receipt(
                    entries.size(),
                    balance,
                    entries.isEmpty() ? 0 : entries.getLast().order());
        }
    }

    @Override
    public Journal init() {
        return Journal.EMPTY;
    }

    @Override
    public Step<Journal> handle(Request request, Journal journal) {
        long now = effects().now().toEpochMilli();
        return switch (request) {
            case Deposit deposit -> enter(deposit, deposit.order(), deposit.cents(), journal);
            case Redeem redeem -> {
                Step<Journal> step = enter(redeem, redeem.order(), redeem.cents(), journal);
                effects().write("insert into vouchers values (?, ?)", redeem.voucher(), redeem.order());
                yield step;
            }
            case Deadlock deadlock -> {
                effects().write(connection -> Tables.addToBothTotals(connection, deadlock.cents()));
                yield enter(deadlock, deadlock.order(), deadlock.cents(), journal);
            }
            case Transfer transfer -> {
                effects().send(new Account(transfer.to()), new Credit(transfer.order(), transfer.cents(), now));
                yield enter(transfer, transfer.order(), -transfer.cents(), journal);
            }
            case Hold hold -> {
                int delay = hold.cents() % HOLD_MILLIS_MAX;
                Credit release = new Credit(hold.order(), hold.cents(), now + delay);
                effects().setTimer("hold " + hold.order(), Duration.ofMillis(delay), release);
                yield enter(hold, hold.order(), -hold.cents(), journal);
            }
            case Credit(long order, int cents, long due) ->
                Step.noReply(append(journal, new Entry(order, true, cents, now - due)));
            case Read read -> Step.reply(read, journal.receipt(), journal);
            case ReadJournal read -> Step.reply(read, journal, journal);
        };
    }

    boolean writes() {
        return number % 2 == 1;
    }

    private Journal append(Journal journal, Entry entry) {
        Journal next = journal.with(entry);
        if (writes()) {
            Self.resource(Tables.class).record(this, next.receipt());
        }
        return next;
    }

    private Step<Journal> enter(Ask<Account, Receipt> request, long order, int cents, Journal journal) {
        Journal next = append(journal, new Entry(order, false, cents, 0));
        return Step.reply(request, next.receipt(), next);
    }
}
