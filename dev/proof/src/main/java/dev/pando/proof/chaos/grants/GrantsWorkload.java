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

/// Registers, reads and frees names of a [GlobalRegistry]. Their holders write to a fenced table continuously.
///
/// The node reports each operation before it begins and after it ends, so the history of a killed node is complete.
/// The reports go through a pipe, which no network fault affects.
public final class GrantsWorkload implements Workload {

    static final Duration LEASE = Duration.ofSeconds(3);
    /// Lasts while voters start again: whoever holds one then knows better than voters that have lost their logs.
    private static final Duration LONG_LEASE = Duration.ofSeconds(60);
    /// How many keys there are at a time. Few, so that they are contended; each turn has keys of its own.
    static final int KEYS = 20;

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    /// An operation that waits for another node's server may take so much longer.
    private static final Duration GRACE = Duration.ofSeconds(1);
    private static final Duration VOTER_CHANGE_TIMEOUT = Duration.ofSeconds(20);

    private static final int CALLERS = 3;
    private static final int PAUSE_MILLIS = 20;
    private static final int PAUSE_MILLIS_SPREAD = 40;
    private static final int LIFE_MILLIS_MAX = 1_000;
    /// Some hold on for longer than a lease, so that they lose it when they are cut off.
    private static final int LONG_LIFE_MILLIS_MAX = 10_000;

    private static final int LONG_LIVES_EVERY = 4;
    private static final Duration INTERVAL = Duration.ofMillis(50);
    /// For how long code that a holder has left behind goes on writing.
    private static final Duration STRAGGLER_LIFETIME = Duration.ofMillis(1_500);
    private static final int STRAGGLERS_EVERY = 4;

    private static final String REGISTRY = "chaos";

    private final Node node;
    private final GlobalRegistry registry;
    private final InjectedBug bug;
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
    /// The cycle whose keys are in use; 0 at rest.
    private volatile int turn;
    /// The last turn whose holders are to end.
    private volatile int over;

    /// Tells a process that it holds its key.
    private record Granted(Duration life) {}

    public GrantsWorkload(
            Node node, Cluster cluster, NodeSettings settings, SkewedClock clock, Consumer<NodeLine> say) {
        this.node = node;
        this.bug = settings.bug();
        this.clock = clock;
        this.say = say;
        GlobalConfig config = GlobalConfig.voters(IntStream.rangeClosed(1, NodeSettings.FOUNDERS)
                        .mapToObj(founder -> NodeName.of("node" + founder))
                        .toArray(NodeName[]::new))
                .lease(bug == InjectedBug.FORGET_LOG ? LONG_LEASE : LEASE)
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
        RandomGenerator random = RandomGenerator.getDefault();
        while (true) {
            if (turn > 0) {
                asking.incrementAndGet();
                int now = turn;
                if (now > 0) {
                    askFor(new Key(now, random.nextInt(KEYS)), random);
                }
                asking.decrementAndGet();
            }
            Self.sleep(Duration.ofMillis(PAUSE_MILLIS + random.nextInt(PAUSE_MILLIS_SPREAD)));
        }
    }

    private void askFor(Key key, RandomGenerator random) {
        int drawn = random.nextInt(100);
        if (drawn < 45) {
            claim(key, Kind.REGISTER, random);
        } else if (drawn < 88 || !key.isContested()) {
            read(key);
        } else if (drawn < 92) {
            claim(key, Kind.REREGISTER, random);
        } else if (drawn < 95) {
            tell(Kind.FREE, key, Optional.empty(), GlobalRegistry.DEFAULT_TIMEOUT, () -> free(key));
        } else {
            read(key).pid().ifPresent(pid -> unregister(key, pid));
        }
    }

    private void claim(Key key, Kind kind, RandomGenerator random) {
        boolean quits = random.nextBoolean();
        boolean straggles = random.nextInt(STRAGGLERS_EVERY) == 0;
        Pid holder = node.spawn(() -> hold(key, quits, straggles));
        Supplier<Answer> operation = kind == Kind.REGISTER
                ? () -> Answer.of(registry.register(key.toString(), holder, 0, TIMEOUT))
                : () -> Answer.granted(registry.reregister(key.toString(), holder, 0));
        Duration timeout = kind == Kind.REGISTER ? TIMEOUT : GlobalRegistry.DEFAULT_TIMEOUT;
        Answer answer = tell(kind, key, Optional.of(holder), timeout, operation);
        if (answer.outcome() == Outcome.GRANTED) {
            int longest = random.nextInt(LONG_LIVES_EVERY) == 0 ? LONG_LIFE_MILLIS_MAX : LIFE_MILLIS_MAX;
            node.send(holder, new Granted(Duration.ofMillis(random.nextInt(longest))));
        } else {
            node.exit(holder, ExitReason.shutdown());
        }
    }

    private void unregister(Key key, Pid holder) {
        // The server of the holder's node is asked.
        tell(Kind.UNREGISTER, key, Optional.of(holder), GlobalRegistry.DEFAULT_TIMEOUT.plus(GRACE), () -> {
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
                TIMEOUT,
                () -> bug == InjectedBug.STALE_READ
                        ? registry.lookup(key.toString()).map(Answer::held).orElseGet(() -> Answer.of(Outcome.NOBODY))
                        : Answer.of(registry.read(key.toString(), TIMEOUT)));
    }

    /// Runs an operation, and reports its invocation and its result.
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

    /// Writes to the fenced table until this process loses the key or its lifetime is over.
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
            if (bug == InjectedBug.IGNORE_LEASE && token.isPresent()) {
                Token own = token.get();
                Self.spawnMonitor(() -> ignoreLease(key, own));
                Self.receive(Down.class);
            }
            while (token.isPresent() && !isOver(key, System.nanoTime() - begun > life)) {
                Self.sleep(INTERVAL);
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
            Self.sleep(INTERVAL);
        }
    }

    /// At rest, holders keep their keys until they are terminated.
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
            Self.sleep(INTERVAL);
        }
        long ended = System.nanoTime();
        while (System.nanoTime() - ended < STRAGGLER_LIFETIME.toNanos()) {
            say.accept(new NodeLine.Wrote(key.toString(), token, false, System.nanoTime()));
            Self.sleep(INTERVAL);
        }
        stragglers.decrementAndGet();
    }

    // ---- what is told

    @Override
    public Object answer(Request ask) {
        List<String> faults = new ArrayList<>();
        switch (ask.what()) {
            case SNAPSHOT -> {}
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
            var _ = change.apply(NodeName.of(ask.peer()), VOTER_CHANGE_TIMEOUT);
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
