package com.example.auction;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// The state of an [Auction]. Browsers get it as JSON.
///
/// @param bids the number of accepted bids
/// @param offers the latest bid of each leading bidder, the highest first
/// @param version grows with each change, so that a browser can ignore an older state
record Lot(
        String id,
        String title,
        String seller,
        Instant deadline,
        Status status,
        long bids,
        List<Offer> offers,
        long version) {

    /// Each change stores the whole state, so keep it small.
    private static final int MAX_OFFERS = 5;

    enum Status {
        ABSENT,
        OPEN,
        CHARGING,
        SOLD,
        UNSOLD,
        IN_DOUBT
    }

    record Offer(String bidder, long cents) {}

    long price() {
        return offers.isEmpty() ? 0 : offers.getFirst().cents();
    }

    Lot with(Offer highest) {
        Stream<Offer> others = offers.stream().filter(offer -> !offer.bidder().equals(highest.bidder()));
        List<Offer> leading =
                Stream.concat(Stream.of(highest), others).limit(MAX_OFFERS).toList();
        return new Lot(id, title, seller, deadline, status, bids + 1, leading, version + 1);
    }

    Lot with(Status next) {
        return new Lot(id, title, seller, deadline, next, bids, offers, version + 1);
    }

    Lot withoutHighestOffer() {
        return new Lot(
                id,
                title,
                seller,
                deadline,
                status,
                bids,
                offers.stream().skip(1).toList(),
                version + 1);
    }
}
