package dev.pando.compat.cluster;

import dev.pando.compat.Waits;
import dev.pando.core.Call;
import dev.pando.core.GenServer;
import dev.pando.core.Name;
import dev.pando.core.Ref;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.core.Token;
import dev.pando.donations.Donation;
import dev.pando.donations.Donor;
import dev.pando.donations.Entry;
import dev.pando.donations.GroupTotal;
import dev.pando.donations.Recording;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import org.joda.money.Money;

/// Uses the router, the timers and the ledger of its node for the test, and so with the code of that node's release.
final class Teller implements GenServer<Teller.Message, Integer> {

    static final Name NAME = new Name("teller");

    private final Bank bank;

    Teller(Bank bank) {
        this.bank = bank;
    }

    sealed interface Message {}

    /// Answered with the number of the account's postings.
    record Post(String account, String text) implements Message, Call<Integer> {}

    record SetTimer(String id, Duration delay, String account, String text) implements Message, Call<Boolean> {}

    record CancelTimer(String id) implements Message, Call<Boolean> {}

    /// Answered with whether the ledger took the donation as a new one.
    record Donate(String id) implements Message, Call<Boolean> {}

    record CountDonations() implements Message, Call<Long> {}

    @Override
    public Integer init() {
        return 0;
    }

    @Override
    public Step<Integer> handle(Message message, Integer state) {
        try {
            return switch (message) {
                case Post post ->
                    Step.reply(
                            post,
                            bank.router().call(post.account(), new Account.Post(post.text()), Waits.LIMIT),
                            state);
                case SetTimer set -> {
                    bank.timers()
                            .sendAfter(Self.node(), set.id(), set.delay(), set.account(), new Account.Post(set.text()));
                    yield Step.reply(set, true, state);
                }
                case CancelTimer cancel -> Step.reply(cancel, bank.timers().cancel(cancel.id()), state);
                case Donate donate -> Step.reply(donate, record(donate.id()) instanceof Recording.Recorded, state);
                case CountDonations count ->
                    Step.reply(
                            count,
                            bank.ledger().totals().stream()
                                    .mapToLong(GroupTotal::donations)
                                    .sum(),
                            state);
            };
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private Recording record(String id) {
        Donation donation = new Donation(id, new Donor("Ada"), Money.parse("EUR 40.00"), "eu-west", Instant.EPOCH);
        Ref unique = Self.node().newRef();
        Token token = new Token(unique.serial(), unique.node(), unique.incarnation());
        return bank.ledger()
                .record(new Entry(
                        donation, Money.parse("EUR 1.00"), "test", unique.node().toString(), "teller", token));
    }
}
