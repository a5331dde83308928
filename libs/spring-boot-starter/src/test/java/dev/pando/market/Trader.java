package dev.pando.market;

import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.GenServer;
import dev.pando.core.Handoff;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.util.Map;
import java.util.TreeMap;

/// A worker that counts its messages by their feed. For each order it calls its partner under the other supervisor,
/// which casts a confirmation back. Partners get no orders, so the calls form no cycle.
record Trader(Market.Side side, String id)
        implements GenServer<Trader.Message, Trader.Counts>, Handoff.AsIs<Trader.Counts> {

    sealed interface Message {}

    record Order(String feed) implements Message, Cast {}

    record Reserve(String feed, String trader) implements Message, Call<Boolean> {}

    record Confirm(String feed) implements Message, Cast {}

    record Read() implements Message, Call<Counts> {}

    record Counts(Map<String, Long> byKey) {
        Counts plus(String key, long amount) {
            Map<String, Long> next = new TreeMap<>(byKey);
            next.merge(key, amount, Long::sum);
            return new Counts(next);
        }

        long of(String key) {
            return byKey.getOrDefault(key, 0L);
        }
    }

    static String partnerOf(String id) {
        return id + "-partner";
    }

    @Override
    public Counts init() {
        return new Counts(Map.of());
    }

    @Override
    public Step<Counts> handle(Message message, Counts counts) {
        Market market = Self.resource(Market.class);
        return switch (message) {
            case Order(String feed) -> {
                var _ = market.router(side.other()).call(partnerOf(id), new Reserve(feed, id), Market.TIMEOUT);
                market.topics().topic("orders", String.class).publish(id);
                yield Step.noReply(counts.plus("ordered " + feed, market.globalPrice()));
            }
            case Reserve reserve -> {
                market.router(side.other()).cast(reserve.trader(), new Confirm(reserve.feed()));
                yield Step.reply(reserve, true, counts.plus("reserved " + reserve.feed(), market.localPrice()));
            }
            case Confirm(String feed) -> Step.noReply(counts.plus("confirmed " + feed, 1));
            case Read read -> Step.reply(read, counts, counts);
        };
    }
}
