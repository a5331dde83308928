package dev.pando.market;

import dev.pando.core.Call;
import dev.pando.core.GenServer;
import dev.pando.core.Self;
import dev.pando.core.Step;

/// Answers 1, as the singleton or as a local server that registers under the name of its node.
record Price(boolean isLocal) implements GenServer<Price.Get, Long> {

    record Get() implements Call<Long> {}

    @Override
    public Long init() {
        if (isLocal) {
            Market market = Self.resource(Market.class);
            var _ = market.names().register(Self.node().name().toString(), Self.pid());
        }
        return 1L;
    }

    @Override
    public Step<Long> handle(Get get, Long price) {
        return Step.reply(get, price, price);
    }
}
