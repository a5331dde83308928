package dev.pando.proof.pods.campaigns;

import dev.pando.core.Call;
import dev.pando.core.ChildSpec;
import dev.pando.core.GenServer;
import dev.pando.core.Handoff;
import dev.pando.core.Step;
import java.util.Map;
import java.util.TreeMap;

/// Holds donations in memory: a map from the key of each to its amount. The map moves with the server when its
/// node stops, and is lost when the node crashes.
public record Campaign()
        implements GenServer<Campaign.Message, Map<String, Long>>, Handoff<Map<String, Long>, Campaign.Donations> {

    public sealed interface Message {}

    /// Books an amount once, however often it is sent under this key.
    public record Donate(String key, long amount) implements Message, Call<Total> {}

    public record GetTotal() implements Message, Call<Total> {}

    public record Total(int donations, long amount) {}

    /// The state on its way to another node.
    public record Donations(Map<String, Long> amounts) {}

    /// One child for each campaign.
    static ChildSpec spec(String name) {
        return ChildSpec.of(name, new Campaign());
    }

    @Override
    public Map<String, Long> init() {
        return new TreeMap<>();
    }

    @Override
    public Step<Map<String, Long>> handle(Message message, Map<String, Long> amounts) {
        return switch (message) {
            case Donate donate -> {
                amounts.putIfAbsent(donate.key(), donate.amount());
                yield Step.reply(donate, total(amounts), amounts);
            }
            case GetTotal get -> Step.reply(get, total(amounts), amounts);
        };
    }

    private static Total total(Map<String, Long> amounts) {
        return new Total(
                amounts.size(),
                amounts.values().stream().mapToLong(Long::longValue).sum());
    }

    @Override
    public Donations export(Map<String, Long> amounts) {
        return new Donations(amounts);
    }

    @Override
    public Map<String, Long> restore(Donations exported, int version) {
        return new TreeMap<>(exported.amounts());
    }

    /// After a partition in which both sides ran this campaign, one server takes in the donations of the other.
    @Override
    public Map<String, Long> merge(Map<String, Long> amounts, Donations other, int version) {
        other.amounts().forEach(amounts::putIfAbsent);
        return amounts;
    }
}
