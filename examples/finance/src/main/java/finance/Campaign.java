package finance;

import dev.pando.core.*;

public record Campaign(String name) implements GenServer<Campaign.Donate, Long>, Handoff.AsIs<Long> {
    public record Donate(long cents) implements Call<Receipt> {}

    public record Receipt(long total, NodeName node) {}

    @Override
    public Long init() {
        return 0L;
    }

    @Override
    public Step<Long> handle(Donate donation, Long before) {
        long total = before + donation.cents();
        return Step.reply(donation, new Receipt(total, Self.node().name()), total);
    }

    static ChildSpec spec(String name) {
        return ChildSpec.of(name, new Campaign(name));
    }
}
