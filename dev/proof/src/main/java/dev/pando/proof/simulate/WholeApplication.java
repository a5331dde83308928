package dev.pando.proof.simulate;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.Singleton;
import dev.pando.cluster.discovery.DiscoveryStrategy;
import dev.pando.cluster.discovery.Topologies;
import dev.pando.cluster.discovery.Topology;
import dev.pando.cluster.topics.Topic;
import dev.pando.cluster.topics.Topics;
import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.Handoff;
import dev.pando.core.Name;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisable;
import dev.pando.core.Supervisor;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.HordeRegistry;
import dev.pando.horde.SupervisorOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// A generated application on one node: kinds of workers that call and cast to each other, a singleton, a
/// registry, a topic, a local server and a feed, in any order of the tree.
final class WholeApplication {

    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Name PRICES = new Name("prices");
    private static final int HOPS_MAX = 2;

    /// The choices that all nodes of a run share.
    ///
    /// @param orderSeed shuffles the tree
    /// @param slowInit how long one child of the tree takes to start
    record Design(int kinds, SupervisorOptions options, long orderSeed, Duration slowInit) {}

    /// A worker. It calls only those with higher numbers, of any kind, so that calls form no cycle.
    record Key(int kind, int number) {}

    sealed interface Message {}

    record Ask(int event, int hops) implements Message, Call<Integer> {}

    record Tell(int event, int hops) implements Message, Cast {}

    record Published() implements Message, Cast {}

    record Quote() implements Call<Integer> {}

    record Poll() implements Cast {}

    private final ApplicationJournal journal;
    private final RandomGenerator random;
    private final List<DistributedSupervisor> supervisors = new ArrayList<>();
    private final HordeRegistry names;
    private final Topic<Published> topic;
    private final Singleton tariff;
    private final Supervisor tree;

    WholeApplication(Cluster cluster, Design design, DiscoveryStrategy discovery, ApplicationJournal journal) {
        this.journal = journal;
        this.random = cluster.node().host().entropy().random();
        Topics topics = Topics.of(cluster);
        this.topic = topics.topic("events", Published.class);
        this.names = HordeRegistry.of(cluster, "names");
        this.tariff = Singleton.mayRunTwice(cluster, ChildSpec.of("tariff", new Tariff()));
        for (int i = 0; i < design.kinds(); i++) {
            int kind = i;
            supervisors.add(DistributedSupervisor.of(
                    cluster,
                    "kind" + kind,
                    design.options(),
                    id -> ChildSpec.of(id, new Worker(new Key(kind, Integer.parseInt(id))))));
        }
        List<Supervisable> children = new ArrayList<>(supervisors);
        children.addAll(List.of(
                topics,
                names,
                tariff,
                ChildSpec.of("prices", new Prices(design.slowInit())).name(PRICES),
                ChildSpec.of("feed", new Feed()),
                Topologies.of(cluster, Topology.of("hosts", discovery))));
        Collections.shuffle(children, new SplittableRandom(design.orderSeed()));
        children.addFirst(cluster);
        this.tree = Supervisor.of(Strategy.REST_FOR_ONE, children.toArray(Supervisable[]::new));
        cluster.node().addResources(Resources.of(this));
    }

    Supervisor tree() {
        return tree;
    }

    List<DistributedSupervisor> supervisors() {
        return supervisors;
    }

    private static WholeApplication here() {
        return Self.resource(WholeApplication.class);
    }

    private Key anyKey() {
        return new Key(random.nextInt(supervisors.size()), random.nextInt(journal.workersOfEachKind()));
    }

    private void call(Key to, int hops) {
        var _ = supervisors
                .get(to.kind())
                .router()
                .call(String.valueOf(to.number()), new Ask(journal.sent(to), hops), TIMEOUT);
    }

    private void cast(Key to, int hops) {
        supervisors.get(to.kind()).router().cast(String.valueOf(to.number()), new Tell(journal.sent(to), hops));
    }

    /// Counts its events, and uses everything that its node runs.
    record Worker(Key key) implements GenServer<Message, Integer>, Handoff.AsIs<Integer> {

        @Override
        public Integer init() {
            return restore(0, 1);
        }

        @Override
        public Integer restore(Integer count, int version) {
            here().journal.starts(key, count);
            Self.register(here().names, key.toString());
            here().topic.subscribe(Self.pid());
            return count;
        }

        @Override
        public Step<Integer> handle(Message message, Integer count) {
            return switch (message) {
                case Ask ask -> Step.reply(ask, count, work(ask.event(), ask.hops(), count));
                case Tell tell -> Step.noReply(work(tell.event(), tell.hops(), count));
                case Published _ -> Step.noReply(count);
            };
        }

        private int work(int event, int hops, int count) {
            WholeApplication application = here();
            application.journal.handles(key, event, count);
            Self.sleep(Duration.ofMillis(application.random.nextInt(80)));
            var _ = Self.call(PRICES, new Quote());
            var _ = application.tariff.call(new Quote(), TIMEOUT);
            if (application.random.nextInt(30) == 0) {
                application.topic.publish(new Published());
            }
            Key next = application.anyKey();
            if (hops < HOPS_MAX && next.number() > key.number()) {
                application.call(next, hops + 1);
            } else if (hops < HOPS_MAX) {
                application.cast(next, hops + 1);
            }
            return count + 1;
        }

        @Override
        public void terminate(ExitReason reason, Integer count) {
            if (!DistributedSupervisor.isMove(reason)) {
                here().journal.fault(key + " has ended with " + reason.describe());
            }
        }
    }

    private record Tariff() implements GenServer<Quote, Integer> {

        @Override
        public Integer init() {
            here().journal.singletonStarts();
            return 1;
        }

        @Override
        public Step<Integer> handle(Quote quote, Integer cents) {
            return Step.reply(quote, cents, cents);
        }
    }

    private record Prices(Duration loading) implements GenServer<Quote, Integer> {

        @Override
        public Integer init() {
            Self.sleep(loading);
            return 1;
        }

        @Override
        public Step<Integer> handle(Quote quote, Integer cents) {
            return Step.reply(quote, cents, cents);
        }
    }

    /// Sends from its `init` to its `terminate`.
    private record Feed() implements GenServer<Poll, WholeApplication> {

        @Override
        public WholeApplication init() {
            Self.trapExits(true);
            here().cast(here().anyKey(), 0);
            Self.continueWith(new Poll());
            return here();
        }

        @Override
        public Step<WholeApplication> handle(Poll poll, WholeApplication application) {
            if (application.journal.isFeeding()) {
                if (application.random.nextInt(3) == 0) {
                    application.call(application.anyKey(), 0);
                } else {
                    application.cast(application.anyKey(), 0);
                }
                Self.sendAfter(Duration.ofMillis(application.random.nextInt(400)), poll);
            }
            return Step.noReply(application);
        }

        @Override
        public void terminate(ExitReason reason, WholeApplication application) {
            if (!reason.isShutdown()) {
                application.journal.fault("the feed has ended with " + reason.describe());
            }
            application.cast(application.anyKey(), 0);
        }
    }
}
