package dev.pando.entities.internal.peers;

import dev.pando.core.Cast;
import dev.pando.core.ExitException;
import dev.pando.core.From;
import dev.pando.core.GenServer;
import dev.pando.core.Notice;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.Signal;
import dev.pando.core.StateStoreException;
import dev.pando.core.Step;
import dev.pando.core.wire.WireException;
import dev.pando.entities.internal.base.Environment;
import dev.pando.entities.internal.base.ShardProtocol.Answer;
import dev.pando.entities.internal.base.ShardProtocol.Invoke;
import dev.pando.entities.internal.base.ShardProtocol.Unavailable;
import dev.pando.entities.internal.base.Times;
import dev.pando.entities.internal.peers.RelayProtocol.Probe;
import dev.pando.entities.internal.peers.RelayProtocol.Reply;
import dev.pando.entities.internal.peers.RelayProtocol.Request;
import dev.pando.sql.internal.entities.EntityStore.Holder;
import dev.pando.sql.internal.entities.Packet;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The process of a [DatabaseRelay]. One exchange with the database writes all packets that wait, and fetches those for
/// this node.
///
/// It polls only while it has had packets lately, and ever less often. Otherwise the renewal of the lease wakes it.
/// If it fails, the supervisor stops the shards, and so their callers retry.
record RelayServer(PeerContext context, DatabaseRelay relay)
        implements GenServer<RelayServer.Message, RelayServer.State> {

    private static final Logger log = LoggerFactory.getLogger(RelayServer.class);

    private static final Duration POLL_INTERVAL_MIN = Duration.ofMillis(8);

    /// The interval grows with the time since the last packet, and so adds at most this fraction to it.
    private static final int SILENCE_PER_INTERVAL = 16;

    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

    /// Packets are fetched in the order of their expiry, and a probe must not overtake its request.
    private static final Duration PROBE_LIFETIME = OutgoingPackets.LIFETIME_MAX;

    /// A packet with more time left was stored before the database's clock was set back. It may have expired so
    /// long ago that its entity has forgotten the request.
    private static final Duration REVIVED_LIFETIME = OutgoingPackets.LIFETIME_MAX.multipliedBy(2);

    sealed interface Message extends Cast {}

    record Forward(Holder holder, Invoke invoke, From<Answer> from) implements Message {}

    /// Packets wait for this node.
    record Fetch() implements Message {}

    /// A local shard has answered the request of another node.
    private record Served(Origin origin, Answer answer, long deadlineNanos) implements Message {}

    private record Exchange() implements Message {}

    private record Poll() implements Notice {}

    /// Identifies a request of another node.
    private record Origin(long sender, long number) {}

    @Override
    public State init() {
        // A shutdown then waits for the running transaction. An interrupt would break its connection.
        Self.trapExits(true);
        return new State(context, relay);
    }

    @Override
    public Step<State> handle(Message message, State state) {
        switch (message) {
            case Forward forward -> state.forward(forward);
            case Served served -> state.served(served);
            case Fetch _ -> state.exchangeSoon();
            case Exchange _ -> state.exchange();
        }
        return Step.noReply(state);
    }

    @Override
    public Step<State> handleInfo(Signal signal, State state) {
        if (signal instanceof Poll) {
            state.exchangeSoon();
        }
        return Step.noReply(state);
    }

    static final class State {

        private final PeerContext context;
        private final Environment environment;
        private final DatabaseRelay relay;
        private final ForwardedCalls calls;
        private final OutgoingPackets outgoing;
        private final Set<Origin> serving = new HashSet<>();
        private boolean exchanging;
        private Self.@Nullable Timer poll;
        private long lastPacketNanos;
        private long lastProbeNanos;

        private State(PeerContext context, DatabaseRelay relay) {
            this.context = context;
            this.environment = context.environment();
            this.relay = relay;
            this.calls = new ForwardedCalls(relay, environment.random().nextLong());
            this.outgoing = new OutgoingPackets(environment.node());
            this.lastPacketNanos = environment.nanos();
            this.lastProbeNanos = lastPacketNanos;
        }

        private void forward(Forward forward) {
            long number = calls.add(forward.holder(), forward.invoke(), forward.from(), environment.nanos());
            send(
                    forward.holder().id(),
                    new Request(number, forward.invoke()),
                    forward.invoke().timeoutNanos());
        }

        private void served(Served served) {
            serving.remove(served.origin());
            reply(served.origin(), served.answer(), served.deadlineNanos() - environment.nanos());
        }

        private void reply(Origin origin, Answer answer, long timeoutNanos) {
            send(origin.sender(), new Reply(origin.number(), answer), timeoutNanos);
        }

        private void send(long receiver, RelayProtocol message, long timeoutNanos) {
            lastPacketNanos = environment.nanos();
            outgoing.add(receiver, message, timeoutNanos, lastPacketNanos);
            exchangeSoon();
        }

        /// The exchange goes to the end of the mailbox, and so takes all messages that wait there.
        private void exchangeSoon() {
            if (!exchanging) {
                exchanging = true;
                Self.cast(Self.pid(), new Exchange());
            }
        }

        private void exchange() {
            probe();
            exchanging = false;
            try {
                List<Packet> sent = outgoing.take(environment.nanos());
                if (!sent.isEmpty()) {
                    relay.notePackets();
                }
                context.database()
                        .store()
                        .membership()
                        .exchange(context.holder(), sent)
                        .forEach(this::receive);
                calls.fail(holder -> !context.peers().hasLease(holder), "the lease of its node has ended");
            } catch (StateStoreException e) {
                context.database().taskFailed("exchange calls with other nodes", e.getMessage());
                abandonAll(context.database().description() + " is unavailable: " + e.getMessage());
            } catch (OutOfMemoryError e) {
                // A restart would stop all shards of the node.
                abandonAll("the calls through the database do not fit into the heap");
                log.error(
                        "the calls through {} do not fit into the heap",
                        context.database().description(),
                        e);
            }
            if (outgoing.isEmpty()) {
                pollLater();
            } else {
                exchangeSoon();
            }
        }

        /// The callers on this node retry, and those elsewhere probe for their answers.
        private void abandonAll(String cause) {
            outgoing.clear();
            calls.fail(_ -> true, cause);
        }

        /// A probe does not count as traffic, because a slow handler gains nothing from frequent polls.
        private void probe() {
            long now = environment.nanos();
            if (now - lastProbeNanos >= PROBE_INTERVAL.toNanos()) {
                lastProbeNanos = now;
                calls.olderThan(PROBE_INTERVAL, now)
                        .forEach((holder, numbers) ->
                                outgoing.add(holder, new Probe(numbers), PROBE_LIFETIME.toNanos(), now));
            }
        }

        private void pollLater() {
            var _ = poll != null && poll.cancel();
            long interval = (environment.nanos() - lastPacketNanos) / SILENCE_PER_INTERVAL;
            if (interval < Times.RENEWAL_INTERVAL.toNanos() || !calls.isEmpty()) {
                long nanos = Math.clamp(interval, POLL_INTERVAL_MIN.toNanos(), Times.RENEWAL_INTERVAL.toNanos());
                poll = Self.sendAfter(Duration.ofNanos(nanos), new Poll());
            }
        }

        private void receive(Packet packet) {
            // The sender may crash before it purges what this node has not fetched in time.
            relay.notePackets();
            if (packet.lifetime().compareTo(REVIVED_LIFETIME) > 0) {
                return;
            }
            RelayProtocol message;
            try {
                message = RelayProtocol.read(environment.node(), packet.content());
            } catch (IllegalArgumentException | WireException e) {
                log.warn("skipped a packet in {}: {}", context.database().description(), e.getMessage());
                return;
            }
            switch (message) {
                case Request(long number, Invoke invoke) -> serve(new Origin(packet.peer(), number), invoke, packet);
                case Reply(long number, Answer answer) -> {
                    lastPacketNanos = environment.nanos();
                    calls.answer(number, answer);
                }
                case Probe(List<Long> numbers) ->
                    numbers.stream()
                            .map(number -> new Origin(packet.peer(), number))
                            .filter(origin -> !serving.contains(origin))
                            .forEach(origin -> reply(
                                    origin,
                                    new Unavailable("the database has lost the request or its answer", true),
                                    PROBE_LIFETIME.toNanos()));
            }
        }

        private void serve(Origin origin, Invoke invoke, Packet packet) {
            lastPacketNanos = environment.nanos();
            long age = OutgoingPackets.lifetimeNanos(invoke.timeoutNanos())
                    - packet.lifetime().toNanos();
            long left = Math.max(invoke.timeoutNanos() - Math.max(age, 0), 1);
            Optional<Pid> shard = relay.servingShard(invoke.key().shard());
            if (shard.isEmpty()) {
                reply(origin, new Unavailable("its shard is moving", false), left);
                return;
            }
            serving.add(origin);
            Pid server = Self.pid();
            long deadline = environment.nanos() + left;
            var _ = Self.spawn(() -> Self.cast(
                    server, new Served(origin, call(shard.get(), invoke.with(invoke.key(), left)), deadline)));
        }

        private static Answer call(Pid shard, Invoke invoke) {
            try {
                return Self.call(shard, invoke, Duration.ofNanos(invoke.timeoutNanos()));
            } catch (ExitException e) {
                return new Unavailable("its shard cannot be reached (" + e.reason() + ")", true);
            }
        }
    }
}
