package dev.pando.proof.simulate;

import static java.util.Objects.requireNonNull;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.Groups;
import dev.pando.cluster.topics.Topic;
import dev.pando.cluster.topics.Topics;
import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.From;
import dev.pando.core.GenServer;
import dev.pando.core.Handoff;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.HordeRegistry;
import dev.pando.horde.Router;
import dev.pando.horde.SupervisorOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// A server as applications write them, with any combination of traits. Its state is the set of the events that it
/// has handled.
///
/// @param neighbour a worker that never calls this one
record OrdinaryWorker(String id, Set<Trait> traits, Optional<String> neighbour)
        implements GenServer<OrdinaryWorker.Message, OrdinaryWorker.State>, Handoff.AsIs<OrdinaryWorker.State> {

    static final String CHANNEL = "everybody";
    static final Duration CALL_TIMEOUT = Duration.ofSeconds(60);
    static final Duration TICK_INTERVAL = Duration.ofSeconds(1);
    private static final int LARGE_BYTES = 50_000;

    enum Trait {
        DEFERRED_REPLIES,
        TIMER,
        TOPIC,
        PRESENCE,
        GROUP,
        NAME,
        LINKED_HELPER,
        LINKED_NEIGHBOUR,
        LARGE_STATE,
        SLOW_HANDLER,
        CALLS_NEIGHBOUR
    }

    sealed interface Message {}

    /// The answer is the number of events in the state.
    record Apply(String event) implements Message, Call<Integer> {}

    /// A long poll, which the next [Wake] answers.
    record Await(String event) implements Message, Call<Integer> {}

    record Wake() implements Message, Cast {}

    record Announce(String event) implements Message, Cast {}

    record Size() implements Message, Call<Integer> {}

    record Tick() implements Message, Cast {}

    /// The worker changes both collections in place.
    record State(Set<String> events, List<From<Integer>> waiting, String ballast) {}

    /// The parts of one node that the workers use.
    record Services(
            DistributedSupervisor workers,
            Router<String> router,
            Topic<Announce> topic,
            Groups groups,
            HordeRegistry names) {

        static Services start(Cluster cluster, SupervisorOptions options, Map<String, OrdinaryWorker> byId) {
            Topics topics = Topics.of(cluster);
            Groups groups = Groups.of(cluster);
            HordeRegistry names = HordeRegistry.of(cluster, "names");
            DistributedSupervisor workers = DistributedSupervisor.of(cluster, "workers", options);
            Router<String> router = Router.byKey(workers, id -> ChildSpec.of(id, requireNonNull(byId.get(id))));
            var services = new Services(workers, router, topics.topic(CHANNEL, Announce.class), groups, names);
            cluster.node().addResources(Resources.of(services, topics));
            cluster.node().start(Supervisor.of(Strategy.REST_FOR_ONE, topics, groups, names, workers));
            return services;
        }
    }

    /// Draws workers that have each trait with a probability of a third.
    static Map<String, OrdinaryWorker> generate(RandomGenerator random, int count) {
        Map<String, OrdinaryWorker> workers = new LinkedHashMap<>();
        List<String> earlier = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Set<Trait> traits = EnumSet.noneOf(Trait.class);
            EnumSet.allOf(Trait.class).stream()
                    .filter(_ -> random.nextInt(3) == 0)
                    .forEach(traits::add);
            Optional<String> neighbour =
                    earlier.isEmpty() ? Optional.empty() : Optional.of(earlier.get(random.nextInt(earlier.size())));
            var worker = new OrdinaryWorker("worker-" + i, traits, neighbour);
            workers.put(worker.id(), worker);
            earlier.add(worker.id());
        }
        return workers;
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    private static Services services() {
        return Self.resource(Services.class);
    }

    @Override
    public State init() {
        setUp();
        return new State(
                new LinkedHashSet<>(), new ArrayList<>(), has(Trait.LARGE_STATE) ? "x".repeat(LARGE_BYTES) : "");
    }

    @Override
    public State restore(State state, int version) {
        setUp();
        return state;
    }

    private void setUp() {
        Services services = services();
        if (has(Trait.TIMER)) {
            Self.sendEvery(TICK_INTERVAL, new Tick());
        }
        if (has(Trait.TOPIC)) {
            services.topic().subscribe(Self.pid());
        }
        if (has(Trait.PRESENCE)) {
            services.topic().presence(String.class).track(id, id, Self.pid());
        }
        if (has(Trait.GROUP)) {
            services.groups().join(CHANNEL, Self.pid());
        }
        if (has(Trait.NAME)) {
            Self.register(services.names(), id);
        }
        if (has(Trait.LINKED_HELPER)) {
            Self.spawnLink(() -> Self.receive(Tick.class));
        }
        if (has(Trait.LINKED_NEIGHBOUR)) {
            neighbour.flatMap(services.workers()::lookup).ifPresent(Self::link);
        }
    }

    @Override
    public Step<State> handle(Message message, State state) {
        switch (message) {
            case Apply apply -> {
                work();
                state.events().add(apply.event());
                return Step.reply(apply, state.events().size(), state);
            }
            case Size size -> {
                return Step.reply(size, state.events().size(), state);
            }
            case Await await -> {
                state.events().add(await.event());
                state.waiting().add(Self.from(await));
            }
            case Wake _ -> {
                state.waiting().forEach(caller -> caller.reply(state.events().size()));
                state.waiting().clear();
            }
            case Announce(String event) -> state.events().add(event);
            case Tick _ -> {}
        }
        return Step.noReply(state);
    }

    private void work() {
        if (has(Trait.SLOW_HANDLER)) {
            Self.sleep(Duration.ofMillis(Self.node().host().entropy().random().nextInt(400)));
        }
        if (has(Trait.CALLS_NEIGHBOUR) && neighbour.isPresent()) {
            var _ = services().router().call(neighbour.get(), new Size(), CALL_TIMEOUT);
        }
    }
}
