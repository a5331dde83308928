package dev.pando.proof.chaos.grants;

import dev.pando.cluster.Cluster;
import dev.pando.core.ChildSpec;
import dev.pando.core.Down;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.Token;
import dev.pando.global.GlobalConfig;
import dev.pando.global.GlobalRegistry;
import dev.pando.global.GlobalStatus;
import dev.pando.proof.chaos.names.NamesSnapshot.Found;
import dev.pando.proof.chaos.testbed.CallLog;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.NodeLine;
import dev.pando.proof.chaos.testbed.NodeSettings;
import dev.pando.proof.chaos.testbed.RegistryOperation.Answer;
import dev.pando.proof.chaos.testbed.RegistryOperation.Kind;
import dev.pando.proof.chaos.testbed.RegistryOperation.Outcome;
import dev.pando.proof.chaos.testbed.Request;
import dev.pando.proof.chaos.testbed.SkewedClock;
import dev.pando.proof.chaos.testbed.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Asks for names of a [GlobalRegistry], reads and frees them, and has processes hold them, which write to a sink
/// all the time.
///
/// Each operation is reported before it is begun and after it has ended, and each write as it happens: so all is
/// known of a node that is killed. What is told goes through a pipe, which no fault of the network cuts.
public final class GrantsWorkload implements Workload {

    static final Duration LEASE = Duration.ofSeconds(3);
    /// Lasts while voters start again: whoever holds one then knows better than voters that have lost their logs.
    private static final Duration LONG_LEASE = Duration.ofSeconds(60);
    /// How many keys there are at a time. Few, so that they are contended; each turn has keys of its own.
    static final int KEYS = 20;

    private static final Duration PATIENCE = Duration.ofSeconds(2);
    /// An operation that waits for another node's server may take so much longer.
    private static final Duration GRACE = Duration.ofSeconds(1);
    private static final Duration REGROUPING = Duration.ofSeconds(20);

    private static final int CALLERS = 3;
    private static final int PAUSE_MILLIS = 20;
    private static final int PAUSE_MILLIS_SPREAD = 40;
    private static final int LIFE_MILLIS_MAX = 1_000;
    /// Some hold on for longer than a lease, so that they lose it when they are cut off.
    private static final int LONG_LIFE_MILLIS_MAX = 10_000;

    private static final int LONG_LIVES_EVERY = 4;
    private static final Duration BEAT = Duration.ofMillis(50);
    /// For how long code that a holder has left behind goes on writing.
    private static final Duration STRAGGLES = Duration.ofMillis(1_500);
    private static final int STRAGGLERS_EVERY = 4;

    private static final String REGISTRY = "chaos";

    private final Node node;
    private final GlobalRegistry registry;
    private final InjectedBug plant;
    private final SkewedClock clock;
    private final Consumer<NodeLine> say;
    private final CallLog calls = new CallLog();
    /// Not from zero: a later start of this node goes on with other numbers.
    private final AtomicLong numbers = new AtomicLong(System.nanoTime());
    private final Map<Pid, String> holders = new ConcurrentHashMap<>();
    private final AtomicInteger asking = new AtomicInteger();
    private final AtomicInteger stragglers = new AtomicInteger();
    private final List<Optional<Pid>> servers = new ArrayList<>();
    /// How often the voters had forgotten this node when the turn began.
    private int forgotten;
    /// Whose keys are asked for; 0 at rest.
    private volatile int turn;
    /// The last turn whose holders are to end.
    private volatile int over;

    /// Tells a process that it holds its key.
    private record Granted(Duration life) {}

    public GrantsWorkload(
            Node node, Cluster cluster, NodeSettings settings, SkewedClock clock, Consumer<NodeLine> say) {
        this.node = node;
        this.plant = settings.plant();
        this.clock = clock;
        this.say = say;
        GlobalConfig config = GlobalConfig.voters(IntStream.rangeClosed(1, NodeSettings.FOUNDERS)
                        .mapToObj(founder -> NodeName.of("node" + founder))
                        .toArray(NodeName[]::new))
                .lease(plant == InjectedBug.FORGET_LOG ? LONG_LEASE : LEASE)
                .directory(Path.of(settings.journals()));
        this.registry = GlobalRegistry.of(cluster, REGISTRY, config);
    }

    @Override
    public List<ChildSpec> prepare() {
        for (int i = 0; i < CALLERS; i++) {
            node.spawn(this::askOften);
        }
        calls.watch();
        return List.of(registry.childSpec());
    }

    // ---- what is asked

    private record Key(int turn, int number) {
        /// Whether others take this key over or free it. They leave every second one alone: that is free only when
        /// its holder has ended or lost the lease, so nothing else can hide that somebody went on for too long.
        boolean isContested() {
            return number % 2 == 0;
        }

        @Override
        public String toString() {
            return turn + "-" + number;
        }
    }

    private void askOften() {
        RandomGenerator chance = RandomGenerator.getDefault();
        while (true) {
            if (turn > 0) {
                asking.incrementAndGet();
                int now = turn;
                if (now > 0) {
                    askFor(new Key(now, chance.nextInt(KEYS)), chance);
                }
                asking.decrementAndGet();
            }
            Self.sleep(Duration.ofMillis(PAUSE_MILLIS + chance.nextInt(PAUSE_MILLIS_SPREAD)));
        }
    }

    private void askFor(Key key, RandomGenerator chance) {
        int drawn = chance.nextInt(100);
        if (drawn < 45) {
            claim(key, Kind.REGISTER, chance);
        } else if (drawn < 88 || !key.isContested()) {
            read(key);
        } else if (drawn < 92) {
            claim(key, Kind.REREGISTER, chance);
        } else if (drawn < 95) {
            tell(Kind.FREE, key, Optional.empty(), GlobalRegistry.PATIENCE, () -> free(key));
        } else {
            read(key).pid().ifPresent(pid -> unregister(key, pid));
        }
    }

    private void claim(Key key, Kind kind, RandomGenerator chance) {
        boolean quits = chance.nextBoolean();
        boolean straggles = chance.nextInt(STRAGGLERS_EVERY) == 0;
        Pid holder = node.spawn(() -> hold(key, quits, straggles));
        Supplier<Answer> operation = kind == Kind.REGISTER
                ? () -> Answer.of(registry.register(key.toString(), holder, 0, PATIENCE))
                : () -> Answer.granted(registry.reregister(key.toString(), holder, 0));
        Duration timeout = kind == Kind.REGISTER ? PATIENCE : GlobalRegistry.PATIENCE;
        Answer answer = tell(kind, key, Optional.of(holder), timeout, operation);
        if (answer.outcome() == Outcome.GRANTED) {
            int longest = chance.nextInt(LONG_LIVES_EVERY) == 0 ? LONG_LIFE_MILLIS_MAX : LIFE_MILLIS_MAX;
            node.send(holder, new Granted(Duration.ofMillis(chance.nextInt(longest))));
        } else {
            node.exit(holder, ExitReason.shutdown());
        }
    }

    private void unregister(Key key, Pid holder) {
        // The server of the holder's node is asked.
        tell(Kind.UNREGISTER, key, Optional.of(holder), GlobalRegistry.PATIENCE.plus(GRACE), () -> {
            registry.unregister(key.toString(), holder);
            return Answer.of(Outcome.DONE);
        });
    }

    private Answer free(Key key) {
        return Answer.of(registry.unregister(key.toString()) ? Outcome.DONE : Outcome.NOBODY);
    }

    private Answer read(Key key) {
        return tell(
                Kind.READ,
                key,
                Optional.empty(),
                PATIENCE,
                () -> plant == InjectedBug.STALE_READ
                        ? registry.lookup(key.toString()).map(Answer::held).orElseGet(() -> Answer.of(Outcome.NOBODY))
                        : Answer.of(registry.read(key.toString(), PATIENCE)));
    }

    /// Does an operation, and tells of it before and afterwards.
    private Answer tell(Kind kind, Key key, Optional<Pid> pid, Duration limit, Supplier<Answer> operation) {
        long number = numbers.incrementAndGet();
        say.accept(new NodeLine.Asked(number, kind, key.toString(), pid, System.nanoTime()));
        List<Answer> answers = new ArrayList<>();
        Optional<String> refused = calls.make(kind.id() + " " + key, limit, operation, answers::add);
        Answer answer = refused.map(Answer::refused).orElseGet(answers::getFirst);
        say.accept(new NodeLine.Told(number, answer, System.nanoTime()));
        return answer;
    }

    // ---- who holds a key

    /// Writes to the sink as long as this process holds the key, and for as long as it was told to.
    ///
    /// @param quits it gives the key up before it ends
    /// @param straggles it leaves code behind that goes on writing
    private void hold(Key key, boolean quits, boolean straggles) {
        long life = Self.receive(Granted.class).life().toNanos();
        long begun = System.nanoTime();
        Pid me = Self.pid();
        holders.put(me, key.toString());
        try {
            Optional<Token> token = write(key);
            if (straggles && token.isPresent()) {
                Token own = token.get();
                stragglers.incrementAndGet();
                node.spawn(() -> straggle(key, me, own));
            }
            if (plant == InjectedBug.IGNORE_LEASE && token.isPresent()) {
                Token own = token.get();
                Self.spawnMonitor(() -> ignoreLease(key, own));
                Self.receive(Down.class);
            }
            while (token.isPresent() && !isOver(key, System.nanoTime() - begun > life)) {
                Self.sleep(BEAT);
                token = write(key);
            }
            if (quits && token.isPresent()) {
                unregister(key, me);
            }
        } finally {
            holders.remove(me);
        }
    }

    /// Writes for the holder until the turn ends, whatever becomes of the holder and its lease.
    private void ignoreLease(Key key, Token token) {
        while (!isOver(key, false)) {
            say.accept(new NodeLine.Wrote(key.toString(), token, true, System.nanoTime()));
            Self.sleep(BEAT);
        }
    }

    /// At rest all hold on, until they are told to end.
    private boolean isOver(Key key, boolean aged) {
        return over >= key.turn() || (aged && turn > 0);
    }

    /// Does what only the holder may do. The moment is taken before the lease is looked at, so it was valid then.
    private Optional<Token> write(Key key) {
        long nanos = System.nanoTime();
        try {
            Token token = Self.token(registry, key.toString());
            say.accept(new NodeLine.Wrote(key.toString(), token, true, nanos));
            return Optional.of(token);
        } catch (NoSuchElementException e) {
            say.accept(new NodeLine.Lost(key.toString(), Self.pid(), System.nanoTime()));
            return Optional.empty();
        }
    }

    /// Writes when the holder has ended, as code does that heeds no interrupt.
    private void straggle(Key key, Pid holder, Token token) {
        while (node.isAlive(holder)) {
            Self.sleep(BEAT);
        }
        long ended = System.nanoTime();
        while (System.nanoTime() - ended < STRAGGLES.toNanos()) {
            say.accept(new NodeLine.Wrote(key.toString(), token, false, System.nanoTime()));
            Self.sleep(BEAT);
        }
        stragglers.decrementAndGet();
    }

    // ---- what is told

    @Override
    public Object answer(Request ask) {
        List<String> faults = new ArrayList<>();
        switch (ask.what()) {
            case LOOK -> {}
            case WORK -> {
                calls.forget();
                forgotten = registry.status().forgotten();
                turn = ask.count();
            }
            case REST -> turn = 0;
            case TERMINATE -> over = ask.count();
            case SET_CLOCK -> clock.ahead(Duration.ofMinutes(ask.count()));
            case ADD -> regroup(ask, registry::addVoter).ifPresent(faults::add);
            case REMOVE -> regroup(ask, registry::removeVoter).ifPresent(faults::add);
            default -> throw ask.unsupported();
        }
        faults.addAll(calls.faults());
        faults.addAll(restarted());
        faults.addAll(forgotten());
        return look(faults);
    }

    private static Optional<String> regroup(Request ask, BiFunction<NodeName, Duration, List<NodeName>> change) {
        try {
            var _ = change.apply(NodeName.of(ask.peer()), REGROUPING);
            return Optional.empty();
        } catch (ExitException e) {
            return Optional.of("the voters could not " + ask.what() + " " + ask.peer() + ": " + e.reason());
        }
    }

    private List<String> restarted() {
        List<Optional<Pid>> now = Stream.of("", ".voter")
                .map(part -> node.whereis(new Name(registry.childSpec().id() + part)))
                .toList();
        if (servers.isEmpty()) {
            servers.addAll(now);
        }
        return servers.equals(now) ? List.of() : List.of("a server of the registry was started again");
    }

    private List<String> forgotten() {
        return registry.status().forgotten() == forgotten
                ? List.of()
                : List.of("the voters have lost what they had granted here, and its lease was not over");
    }

    private GrantsSnapshot look(List<String> faults) {
        GlobalStatus status = registry.status();
        return new GrantsSnapshot(
                status.voters().stream().map(NodeName::toString).toList(),
                status.leader().map(NodeName::toString),
                status.term(),
                status.commitIndex(),
                asking.get(),
                stragglers.get(),
                holders.entrySet().stream()
                        .filter(held -> !node.held(held.getKey()).isEmpty())
                        .map(held -> new Found(held.getValue(), held.getKey(), 0))
                        .toList(),
                registry.entries().stream()
                        .map(entry -> new Found((String) entry.key(), entry.pid(), 0))
                        .toList(),
                faults);
    }
}
