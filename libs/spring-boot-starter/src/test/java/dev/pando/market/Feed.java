package dev.pando.market;

import dev.pando.core.Exit;
import dev.pando.core.ProcessBody;
import dev.pando.core.Self;
import java.time.Duration;

/// Casts rounds of one order to each trader, from its start until the tree stops it. It prints each round.
record Feed(String name) implements ProcessBody {

    private static final Duration ROUND_INTERVAL = Duration.ofMillis(250);

    @Override
    public void run() {
        Self.trapExits(true);
        Market market = Self.resource(Market.class);
        long rounds = 0;
        do {
            for (Market.Side side : Market.Side.values()) {
                Market.TRADERS.forEach(id -> market.router(side).cast(id, new Trader.Order(name)));
            }
            IO.println("sent " + ++rounds);
        } while (Self.receive(Exit.class, ROUND_INTERVAL).isEmpty());
    }
}
