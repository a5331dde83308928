package dev.pando.proof.chaos.names;

import dev.pando.cluster.Cluster;
import dev.pando.core.ChildSpec;
import dev.pando.core.Exit;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Registration;
import dev.pando.core.RegistryEntry;
import dev.pando.core.RegistryNotice;
import dev.pando.core.Self;
import dev.pando.horde.HordeRegistry;
import dev.pando.proof.chaos.names.NamesSnapshot.Found;
import dev.pando.proof.chaos.names.NamesSnapshot.Held;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.NodeLine;
import dev.pando.proof.chaos.testbed.NodeSettings;
import dev.pando.proof.chaos.testbed.Request;
import dev.pando.proof.chaos.testbed.Sample;
import dev.pando.proof.chaos.testbed.Sample.Sum;
import dev.pando.proof.chaos.testbed.Sampler;
import dev.pando.proof.chaos.testbed.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// Runs processes that register, update and release names of a [HordeRegistry] or die, and records their grants and
/// exit signals.
///
/// There are a quarter more keys than names, so most keys are taken, possibly on the other side of a partition.
public final class NamesWorkload implements Workload {

    private static final int WORKERS = 4;
    private static final int PAUSE_MILLIS = 20;
    private static final int PAUSE_MILLIS_SPREAD = 40;
    /// How long a conflict's loser stays alive, to detect a second exit signal.
    private static final Duration DUPLICATE_EXIT_WINDOW = Duration.ofSeconds(1);
    private static final int BUG_EVERY = 10;

    private final Node node;
    private final HordeRegistry names;
    private final InjectedBug bug;
    private final int keys;
    private final Consumer<NodeLine> say;
    private final Map<Pid, Claim> claims = new ConcurrentHashMap<>();
    /// The claims whose process lost a conflict and has ended.
    private final List<Claim> lost = new CopyOnWriteArrayList<>();
    private final Map<String, Pid> heard = new ConcurrentHashMap<>();
    private final List<String> faults = new ArrayList<>();
    private final AtomicLong granted = new AtomicLong();
    private final AtomicLong opportunities = new AtomicLong();
    private Optional<Pid> server = Optional.empty();
    /// How many names to hold; 0 at rest.
    private volatile int share;

    public NamesWorkload(Node node, Cluster cluster, NodeSettings settings, Consumer<NodeLine> say) {
        this.node = node;
        this.names = HordeRegistry.of(cluster, "chaos");
        this.bug = settings.bug();
        this.keys = settings.names() * 5 / 4;
        this.say = say;
    }

    @Override
    public List<ChildSpec> prepare() {
        node.spawn(this::listen);
        for (int i = 0; i < WORKERS; i++) {
            node.spawn(this::work);
        }
        new Sampler(this::sampleAtRest, say).start();
        return List.of(names.childSpec());
    }

    private synchronized void fault(String what) {
        faults.add(what);
    }

    private boolean isInjected(InjectedBug what) {
        return bug == what && opportunities.incrementAndGet() % BUG_EVERY == 0;
    }

    // ---- what happens to names

    private void work() {
        RandomGenerator random = RandomGenerator.getDefault();
        while (true) {
            int wanted = share;
            long own = claims.values().stream().filter(Claim::lasts).count();
            boolean few = own * 100 < wanted * 95L;
            if (wanted > 0) {
                turn(random, few, own * 100 > wanted * 110L);
            }
            Self.sleep(Duration.ofMillis(few ? 1 : PAUSE_MILLIS + random.nextInt(PAUSE_MILLIS_SPREAD)));
        }
    }

    private void turn(RandomGenerator random, boolean few, boolean many) {
        int drawn = random.nextInt(100);
        if (few || (drawn < 45 && !many)) {
            String key = "key-" + random.nextInt(keys);
            int value = random.nextInt(1_000);
            Self.spawn(() -> hold(key, value));
        } else {
            List<Claim> all = List.copyOf(claims.values());
            if (!all.isEmpty()) {
                Claim one = all.get(random.nextInt(all.size()));
                if (one.take()) {
                    change(one, drawn);
                    one.leave();
                }
            }
        }
    }

    private void change(Claim claim, int drawn) {
        try {
            if (!claim.lasts() || drawn < 60) {
                kill(claim);
            } else if (drawn < 75) {
                names.unregister(claim.key, claim.pid);
                claim.givenUp();
            } else {
                int value = claim.value() + 1;
                if (isInjected(InjectedBug.SKIP_UPDATE)
                        || names.update(claim.key, claim.pid, _ -> value).isPresent()) {
                    claim.value(value);
                }
            }
        } catch (ExitException e) {
            // It may have been done.
            kill(claim);
        }
    }

    private void kill(Claim claim) {
        if (!claim.isTold()) {
            claim.killed();
            node.exit(claim.pid, ExitReason.killed());
            claims.remove(claim.pid);
        }
    }

    /// Claims a name, and holds it until it loses a conflict.
    private void hold(String key, int value) {
        Self.trapExits(true);
        Claim claim = new Claim(key, Self.pid(), value);
        claims.put(claim.pid, claim);
        if (claim(claim)) {
            claim.leave();
            lose(claim);
            lost.add(claim);
        }
        claims.remove(claim.pid);
    }

    private boolean claim(Claim claim) {
        try {
            return switch (names.register(claim.key, claim.pid, claim.value())) {
                case Registration.Registered(var token) -> {
                    granted.incrementAndGet();
                    claim.granted(Optional.of(token));
                    if (isInjected(InjectedBug.FORGET_GRANT)) {
                        claims.remove(claim.pid);
                    }
                    yield true;
                }
                case Registration.Taken _ -> {
                    boolean holds = isInjected(InjectedBug.HOLD_UNGRANTED);
                    if (holds) {
                        claim.granted(Optional.empty());
                    }
                    yield holds;
                }
            };
        } catch (ExitException e) {
            // It may have been granted, and is given up with the end of this process.
            return false;
        }
    }

    private void lose(Claim claim) {
        Exit first = Self.receive(Exit.class);
        while (bug == InjectedBug.SWALLOW_CONFLICT) {
            first = Self.receive(Exit.class);
        }
        told(claim, first);
        if (bug == InjectedBug.TELL_TWICE) {
            Self.exit(claim.pid, first.reason());
        }
        Optional<Exit> again = Self.receive(Exit.class, DUPLICATE_EXIT_WINDOW);
        while (again.isPresent()) {
            told(claim, again.get());
            again = Self.receive(Exit.class, DUPLICATE_EXIT_WINDOW);
        }
    }

    private void told(Claim claim, Exit exit) {
        switch (exit.reason()) {
            case ExitReason.NameConflict conflict
            when claim.key.equals(conflict.key().value()) -> claim.lostTo(conflict.winner());
            default -> fault(claim.pid + ", made for " + claim.key + ", was told " + exit.reason());
        }
    }

    /// Keeps a copy of the registry from a listener's notifications.
    private void listen() {
        names.listen(Self.pid());
        names.select(_ -> true).forEach(entry -> heard.put((String) entry.key(), entry.pid()));
        while (true) {
            RegistryNotice notice = Self.receive(RegistryNotice.class);
            if (!isInjected(InjectedBug.MISS_NOTICES)) {
                switch (notice) {
                    case RegistryNotice.Registered(var _, RegistryEntry entry) ->
                        heard.put((String) entry.key(), entry.pid());
                    case RegistryNotice.Unregistered(var _, RegistryEntry entry) ->
                        heard.remove((String) entry.key(), entry.pid());
                }
            }
        }
    }

    // ---- what is told

    /// At rest.
    private Optional<Sample> sampleAtRest(long before) {
        return share > 0 ? Optional.empty() : Optional.of(sample(before));
    }

    private Sample sample(long before) {
        Sum held = Sum.NONE;
        for (Claim claim : claims.values()) {
            if (claim.isGranted() && claim.lasts() && node.isAlive(claim.pid)) {
                held = held.plus(claim.key, claim.pid, claim.value());
            }
        }
        Sum found = Sum.NONE;
        for (Found entry : found()) {
            found = found.plus(entry.key(), entry.pid(), entry.value());
        }
        Sum copied = Sum.NONE;
        for (Map.Entry<String, Pid> entry : heard.entrySet()) {
            copied = copied.plus(entry.getKey(), entry.getValue());
        }
        return new Sample(System.nanoTime(), before, held, found, copied);
    }

    private List<Found> found() {
        return names.select(_ -> true).stream()
                .map(entry -> new Found((String) entry.key(), entry.pid(), (Integer) entry.value()))
                .toList();
    }

    @Override
    public Object answer(Request request) {
        switch (request.what()) {
            case WORK -> {
                share = request.count();
                server = server.or(() -> node.whereis(new Name(names.toString())));
            }
            case REST -> share = 0;
            case SNAPSHOT -> {
                return look();
            }
            default -> throw request.unsupported();
        }
        return names.count();
    }

    private synchronized NamesSnapshot look() {
        List<Held> held = new ArrayList<>();
        for (Claim claim : claims.values()) {
            // First this: what ends a process is written down before it does.
            boolean alive = node.isAlive(claim.pid);
            if (claim.isGranted() && !claim.isKilled()) {
                held.add(claim.held(alive));
            }
        }
        lost.forEach(claim -> held.add(claim.held(false)));
        List<String> all = new ArrayList<>(faults);
        if (server.isPresent() && !node.whereis(new Name(names.toString())).equals(server)) {
            all.add("the registry's server was started again");
        }
        return new NamesSnapshot(
                node.incarnation(),
                held,
                found(),
                names.count(),
                heard.entrySet().stream()
                        .map(entry -> new Found(entry.getKey(), entry.getValue(), 0))
                        .toList(),
                granted.get(),
                all);
    }
}
