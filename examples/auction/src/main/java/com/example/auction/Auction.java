package com.example.auction;

import com.example.auction.Lot.Offer;
import com.example.auction.Lot.Status;
import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Job;
import dev.pando.RefusedException;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/// Takes bids until its deadline, and then sells to the highest bidder who can pay.
///
/// It handles one request at a time. The new state commits together with its timers, jobs, messages and table row.
record Auction(String id) implements Entity<Auction.Request, Lot> {

    /// The topic on which all auctions publish their changes.
    static final String TOPIC = "auctions";

    static final Duration RETENTION = Duration.ofHours(1);

    sealed interface Request {}

    record Open(String seller, String title, Duration duration) implements Request, Ask<Auction, Lot> {}

    record Bid(String bidder, long cents) implements Request, Ask<Auction, Lot> {}

    /// The outcome of a [Payment]. An operator settles a payment in doubt by passing it to `callOnce`.
    record Charged(boolean paid) implements Request, Ask<Auction, Void> {}

    record InDoubt() implements Request {}

    record Reindex() implements Request, Ask<Auction, Void> {}

    record Close() implements Request {}

    record Remove() implements Request {}

    /// Runs after the commit, and again after an exception or a crash. The auction handles exactly one outcome.
    record Payment(String buyer, String seller, long cents) implements Job<Request> {

        @Override
        public Request run(String id) {
            return new Charged(Self.resource(PaymentProvider.class).pay(id, buyer, seller, cents));
        }

        @Override
        public Request failed(String error) {
            return new InDoubt();
        }
    }

    @Override
    public Lot init() {
        return new Lot(id, "", "", Instant.EPOCH, Status.ABSENT, 0, List.of(), 0);
    }

    @Override
    public Step<Lot> handle(Request request, Lot lot) {
        return switch (request) {
            case Open open -> open(open, lot);
            case Bid bid -> bid(bid, lot);
            case Reindex reindex -> {
                LotTable.write(effects(), lot);
                yield Step.reply(reindex, lot);
            }
            case Close _ -> Step.noReply(charge(lot));
            case Charged charged -> Step.reply(charged, charged.paid() ? sell(lot) : charge(lot.withoutHighestOffer()));
            // The buyer may have paid, so neither charge the next bidder nor remove the lot.
            case InDoubt _ -> Step.noReply(publish(lot.with(Status.IN_DOUBT)));
            case Remove _ -> {
                effects().delete();
                yield Step.noReply(publish(lot.with(Status.ABSENT)));
            }
        };
    }

    private Step<Lot> open(Open open, Lot lot) {
        if (lot.status() != Status.ABSENT) {
            throw new RefusedException("Another auction has this id.");
        }
        Instant deadline = effects().now().plus(open.duration());
        effects().setTimer("close", deadline, new Close());
        Lot opened = publish(new Lot(id, open.title(), open.seller(), deadline, Status.OPEN, 0, List.of(), 1));
        return Step.reply(open, opened, opened);
    }

    private Step<Lot> bid(Bid bid, Lot lot) {
        // The timer is late if all instances were down, so check the deadline too.
        if (lot.status() != Status.OPEN || !effects().now().isBefore(lot.deadline())) {
            throw new RefusedException("This auction is not open.");
        }
        if (bid.bidder().equals(lot.seller())) {
            throw new RefusedException("You cannot bid in your own auction.");
        }
        if (bid.cents() <= lot.price()) {
            throw new RefusedException("Bid more than the current price.");
        }
        Lot raised = publish(lot.with(new Offer(bid.bidder(), bid.cents())));
        return Step.reply(bid, raised, raised);
    }

    private Lot charge(Lot lot) {
        if (lot.offers().isEmpty()) {
            return finish(lot.with(Status.UNSOLD));
        }
        Offer highest = lot.offers().getFirst();
        effects().start(new Payment(highest.bidder(), lot.seller(), highest.cents()));
        return publish(lot.with(Status.CHARGING));
    }

    private Lot sell(Lot lot) {
        LocalDate today = LocalDate.ofInstant(effects().now(), ZoneOffset.UTC);
        effects().send(new Sales(today), new Sales.Add(lot.price()));
        return finish(lot.with(Status.SOLD));
    }

    private Lot finish(Lot lot) {
        effects().setTimer("remove", RETENTION, new Remove());
        return publish(lot);
    }

    /// Queries and subscribers get the lot after the commit, so they never see a bid that was not stored.
    private Lot publish(Lot lot) {
        LotTable.write(effects(), lot);
        effects().publish(TOPIC, lot);
        return lot;
    }
}
