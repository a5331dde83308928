package dev.pando.proof.chaos.durable;

import dev.pando.core.Call;
import dev.pando.core.Durability;
import dev.pando.core.DurableServer;
import dev.pando.core.NodeName;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A durable server that notices by itself when a change is lost or made twice.
///
/// Each client counts, and sends a number when the one before was answered. So the next number of a client is
/// always one more than the last that was stored.
record SequenceServer(String id) implements DurableServer<SequenceServer.Message, SequenceServer.Page> {

    sealed interface Message {}

    record Enter(String client, long number) implements Message, Call<Entered> {}

    /// @param host the node that ran the server
    record Entered(long number, NodeName host) {}

    record Read() implements Message, Call<Page> {}

    /// @param last the last number of each client
    /// @param writers the processes that have changed the state, each once, in order
    /// @param wrong what was noticed
    record Page(Map<String, Long> last, List<String> writers, List<String> wrong) {

        Page enter(Enter entry, String writer) {
            List<String> noticed = new ArrayList<>(wrong);
            long before = last.getOrDefault(entry.client(), 0L);
            if (entry.number() <= before) {
                noticed.add(entry.number() + " of " + entry.client() + " is made twice");
            } else if (entry.number() > before + 1) {
                noticed.add(entry.number() - 1 + " of " + entry.client() + " was answered and is lost");
            }
            List<String> all = writers;
            if (writers.isEmpty() || !writers.getLast().equals(writer)) {
                if (writers.contains(writer)) {
                    noticed.add(writer + " writes after " + writers.getLast() + " has taken over");
                }
                all = new ArrayList<>(writers);
                all.add(writer);
            }
            Map<String, Long> next = new TreeMap<>(last);
            next.put(entry.client(), entry.number());
            return new Page(Collections.unmodifiableMap(next), List.copyOf(all), List.copyOf(noticed));
        }
    }

    @Override
    public Durability durability() {
        return Durability.of(id);
    }

    @Override
    public Page init() {
        return new Page(Collections.emptyMap(), List.of(), List.of());
    }

    @Override
    public Step<Page> handle(Message message, Page page) {
        return switch (message) {
            case Enter entry ->
                Step.reply(
                        entry,
                        new Entered(entry.number(), Self.node().name()),
                        page.enter(entry, Self.pid().toString()));
            case Read read -> Step.reply(read, page, page);
        };
    }
}
