package dev.pando.core;

import static java.util.Objects.requireNonNull;

import dev.pando.core.internal.CrashHistory;
import dev.pando.core.internal.ProcessTable;
import dev.pando.core.spi.Host;
import dev.pando.core.spi.Transport;
import dev.pando.core.wire.Codec;
import dev.pando.core.wire.Feature;
import dev.pando.core.wire.Payload;
import dev.pando.core.wire.WireType;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Runs processes in this JVM, and sends them messages.
///
/// ```java
/// try (Node node = Node.start("alpha")) {
///     Pid echo = node.spawn(() -> IO.println("heard: " + Self.receive(String.class)));
///     node.send(echo, "hello");
///     node.stop(echo, Duration.ofSeconds(1));
/// }
/// ```
///
/// Several nodes may live in one JVM; they share nothing. A node works on its own. Once a cluster is attached
/// ([Transport]), the same methods reach processes of other nodes.
///
/// All methods are safe for all threads. Inside a process use [Self] instead: its waits end when the process is
/// told to exit.
public final class Node implements AutoCloseable {

    /// Waits without a limit.
    public static final Duration FOREVER = Duration.ofSeconds(Long.MAX_VALUE / 4_000_000_000L);

    /// How long a call waits unless told otherwise.
    public static final Duration CALL = Duration.ofSeconds(5);

    private final NodeName name;
    private final long incarnation;
    private final Host host;
    private final Resources resources;
    private final HybridClock hybridClock;
    private final Distribution distribution;
    private final AtomicLong refs = new AtomicLong();
    private final ProcessTable<LocalProcess> processes = new ProcessTable<>();
    private final ConcurrentHashMap<Name, LocalProcess> names = new ConcurrentHashMap<>();
    private final Calls calls;
    private final Signals signals;
    private final ProcessRunner runner;
    private final ProcessStarter starter;
    private final ProcessStopper stopper;
    private final CrashHistory crashes = new CrashHistory();

    private Node(NodeName name, Protocols protocols, Resources resources, Host host) {
        this.name = name;
        this.host = host;
        this.resources = resources;
        long millis = host.clock().now().toEpochMilli();
        long salt = host.entropy().random().nextInt(1 << 20);
        incarnation = (millis << 20) | salt;
        hybridClock = new HybridClock(host.clock());
        distribution = new Distribution(this, protocols.codec());
        calls = new Calls(this, distribution);
        signals = new Signals(this, distribution);
        runner = new ProcessRunner(this, processes);
        starter = new ProcessStarter(this, processes, names);
        stopper = new ProcessStopper(this, distribution);
    }

    /// Starts a node that speaks nothing but JDK values.
    public static Node start(String name) {
        return start(name, Protocols.none());
    }

    /// Starts a node without resources.
    ///
    /// @param name `name@host`, or `name` alone for `name@localhost`
    public static Node start(String name, Protocols protocols) {
        return start(name, protocols, Resources.none());
    }

    /// Starts a node whose processes find the given resources.
    ///
    /// @throws dev.pando.core.wire.WireException when a listed type cannot travel; the message
    ///     names it
    public static Node start(String name, Protocols protocols, Resources resources) {
        requireNonNull(name, "name");
        NodeName called = NodeName.of(name);
        Host host = Host.jvm();
        try {
            return start(called, protocols, resources, host);
        } catch (RuntimeException e) {
            host.scheduler().close();
            throw e;
        }
    }

    /// Starts a node on a given binding of threads, time and chance; the node closes its scheduler.
    public static Node start(NodeName name, Protocols protocols, Resources resources, Host host) {
        requireNonNull(name, "name");
        requireNonNull(protocols, "protocols");
        requireNonNull(resources, "resources");
        requireNonNull(host, "host");
        return new Node(name, protocols, resources, host);
    }

    public NodeName name() {
        return name;
    }

    /// Tells this start of the node from others of the same name; later starts have higher numbers.
    public long incarnation() {
        return incarnation;
    }

    public Resources resources() {
        return resources;
    }

    public Host host() {
        return host;
    }

    public HybridClock hybridClock() {
        return hybridClock;
    }

    // ---- starting and ending processes

    /// Starts a plain process.
    public Pid spawn(ProcessBody body) {
        return starter.launch(Launch.of(body));
    }

    /// Starts a behaviour and waits until it is initialised. [#close] stops it, last started first.
    ///
    /// @throws ExitException with the reason when its initialisation fails
    public Pid start(Behaviour behaviour) {
        return starter.startRoot(Launch.root(behaviour));
    }

    /// As [#start(Behaviour)], under a name.
    ///
    /// @throws IllegalStateException when the name is taken
    public Pid start(Behaviour behaviour, Name name) {
        requireNonNull(name, "name");
        return starter.startRoot(Launch.root(behaviour).name(name));
    }

    /// As [#start(Behaviour)], under a registry key, which the process claims before its `init` runs.
    ///
    /// ```java
    /// Registry counters = LocalRegistry.of(node, "counters");
    /// node.startVia(new Counter(), counters.via("ada"));
    /// IO.println(counters.lookup("ada"));
    /// ```
    ///
    /// @throws ExitException with [ExitReason.NameConflict] and the holder when the key is taken, or with the
    ///     reason for which the registry has failed; `init` has not run then
    public Pid startVia(Behaviour behaviour, Via via) {
        return start(new BehaviourWithVia(behaviour, via));
    }

    /// Starts a behaviour on a node, this one or another, and waits until it is initialised, 5
    /// seconds at most. Nobody is its parent, and it outlives this node.
    ///
    /// @throws ExitException with the reason when its initialisation fails; with `Timeout` or
    ///     `NoConnection` when the other node does not say that it runs; it does not go on there
    ///     then, once that node has noticed
    /// @throws dev.pando.core.wire.WireException when the behaviour cannot travel and has to
    public Pid spawn(NodeName on, Behaviour behaviour) {
        return spawn(on, behaviour, CALL);
    }

    /// As [#spawn(NodeName, Behaviour)], waiting as long as given.
    public Pid spawn(NodeName on, Behaviour behaviour, Duration timeout) {
        requireNonNull(behaviour, "behaviour");
        requireNonNull(timeout, "timeout");
        return distribution.starts().spawn(Self.orNull(), on, behaviour, timeout);
    }

    /// As [#stop(Dest, ExitReason, Duration)], with `Shutdown` for the reason.
    public boolean stop(Pid pid, Duration timeout) {
        return stop(pid, ExitReason.shutdown(), timeout);
    }

    /// As [#stop(Dest, ExitReason, Duration)], with `Shutdown` for the reason.
    public boolean stop(Dest target, Duration timeout) {
        return stop(target, ExitReason.shutdown(), timeout);
    }

    /// Stops a process of any node gracefully and waits for its end; kills it when the time is up. A server stops
    /// between two messages and runs its `terminate` with the reason; a plain process gets an exit signal. For a
    /// process of this node, an interrupt of the calling thread does not cut the wait short, and is kept.
    ///
    /// A node of a release before 0.3 can only be sent an exit signal, and only for a pid. A server there runs its
    /// `terminate` only if it traps exits and the caller is its parent.
    ///
    /// @return `true` when it ended in time or there is no such process, `false` when it was killed
    /// @throws ExitException with `NoConnection` when its node is unreachable, or `Timeout` when that node has not
    ///     answered 5 seconds after the timeout; the process may stop all the same. With `NotAccepted` for a
    ///     [RemoteName] on a node before 0.3
    /// @throws IllegalArgumentException when the timeout is negative
    /// @throws IllegalStateException when a process stops itself
    public boolean stop(Dest target, ExitReason reason, Duration timeout) {
        requireNonNull(reason, "reason");
        return stopper.stop(target, reason, ProcessStopper.requireNotNegative(timeout));
    }

    /// Sends an exit signal; [ExitReason.Killed] cannot be trapped.
    public void exit(Pid target, ExitReason reason) {
        requireNonNull(reason, "reason");
        signals.exit(new Pid(name, incarnation, 0), target, reason);
    }

    /// Whether a process of this node lives. Of other nodes' processes only a monitor can tell.
    ///
    /// @throws IllegalArgumentException when the process is of another node
    public boolean isAlive(Pid pid) {
        if (!isOurs(pid)) {
            throw new IllegalArgumentException(pid + " is not on " + name + "; monitor it instead");
        }
        return here(pid) != null;
    }

    /// Who has the name on this node.
    public Optional<Pid> whereis(Name name) {
        return Optional.ofNullable(names.get(name)).map(process -> process.pid);
    }

    /// How many processes live.
    public int processCount() {
        return processes.size();
    }

    /// The living processes, oldest first: each as it was at some moment of this call.
    public List<ProcessInfo> processes() {
        Map<Pid, Name> named = new HashMap<>();
        names.forEach((given, process) -> named.put(process.pid, given));
        return processes.inOrder().stream()
                .map(process -> process.info(Optional.ofNullable(named.get(process.pid))))
                .toList();
    }

    /// What a process of this node is connected to; empty when it has ended.
    public Optional<ProcessRelations> relations(Pid pid) {
        return Optional.ofNullable(here(pid)).map(process -> {
            Relations.Snapshot all = process.relations();
            return new ProcessRelations(
                    process.behaviour,
                    List.copyOf(all.links()),
                    all.watching().values().stream().map(Relations.Watch::given).toList(),
                    List.copyOf(all.watchers().values()));
        });
    }

    /// Reports each later call of this node's threads and processes to an observer, which replaces the previous one.
    ///
    /// @param observer `null` for none, which is the default
    public void observeCalls(@Nullable CallObserver observer) {
        calls.observe(observer);
    }

    /// The last 100 processes of this node that have ended with a failure, oldest first.
    public List<Crash> crashes() {
        return crashes.all();
    }

    /// The state of a server of this node, between two messages; for looking, not for working with
    /// it.
    ///
    /// @throws ExitException when it does not answer in time: `Timeout`, `NoProcess`, the reason
    ///     for which it ended, or `NotAccepted` for a plain process, which has no state that could
    ///     be seen
    /// @throws IllegalArgumentException when the process is of another node
    public Object state(Pid pid, Duration timeout) {
        if (!isOurs(pid)) {
            throw new IllegalArgumentException(pid + " is not on " + name + "; ask there");
        }
        return calls.call(Self.orNull(), pid, new StateRequest(), timeout, null);
    }

    /// How many killed processes still run code because they do not heed their interrupt.
    public int leftovers() {
        return runner.leftovers();
    }

    // ---- messages

    /// Sends a message. Nothing happens when the process has ended or its node is out of reach.
    ///
    /// Waits only while the queue to another node is full, or a mailbox that has a bound.
    ///
    /// @throws ExitException with `Overloaded` when a bounded mailbox of this node stays full for 5
    ///     seconds
    /// @throws IllegalArgumentException when a local name, or a key of a registry, is held by
    ///     nobody
    /// @throws dev.pando.core.wire.WireException when the message cannot travel and has to
    public void send(Dest to, Object message) {
        requireNonNull(message, "message");
        if (!deliver(to, Traced.now(message))) {
            throw new IllegalArgumentException("nobody is called " + to);
        }
    }

    /// Sends a message to a server, and never complains about who is there.
    public void cast(Dest to, Cast message) {
        requireNonNull(message, "message");
        deliver(to, Traced.now(message));
    }

    private boolean deliver(Dest to, Object message) {
        return switch (to) {
            case Pid pid -> {
                LocalProcess process = here(pid);
                if (process != null) {
                    deliver(process, message);
                } else if (!isOurs(pid)) {
                    distribution.deliver(pid.node(), pid, message);
                }
                yield true;
            }
            case Name local -> {
                LocalProcess process = names.get(local);
                if (process != null) {
                    deliver(process, message);
                }
                yield process != null;
            }
            case RemoteName remote
            when remote.node().equals(name) -> {
                deliver(remote.name(), message);
                yield true;
            }
            case RemoteName remote -> {
                distribution.deliver(remote.node(), remote.name(), message);
                yield true;
            }
            case Via via -> {
                Optional<Pid> holder = via.registry().lookup(via.key());
                holder.ifPresent(pid -> deliver(pid, message));
                yield holder.isPresent();
            }
        };
    }

    private void deliver(LocalProcess process, Object message) {
        if (process.isBounded()
                && !(TimerMessage.unwrap(message) instanceof Signal)
                && !process.awaitRoom(deadline(CALL))) {
            throw new ExitException(process.overloaded());
        }
        process.deliver(message);
    }

    /// As [Self#sendAfter(Duration, Dest, Object)].
    public Self.Timer sendAfter(Duration delay, Dest to, Object message) {
        requireNonNull(to, "to");
        requireNonNull(message, "message");
        // What may block, such as the queue to another node, must not do so on the thread of all timers.
        Object item = Traced.later(message);
        Runnable delivery = () -> spawn(() -> deliver(to, item));
        if (to instanceof Pid pid && isOurs(pid)) {
            LocalProcess process = here(pid);
            return process == null ? () -> false : ProcessTimer.ofOthers(process, delay, delivery);
        }
        return host.scheduler().at(deadline(delay), delivery)::cancel;
    }

    /// As [#call(Dest, Call, Duration)], waiting 5 seconds at most.
    public <R> R call(Dest to, Call<R> request) {
        return call(to, request, CALL);
    }

    /// Sends a request to a server and waits for its answer.
    ///
    /// @throws ExitException when there is none: `Timeout` (the request may still be carried out),
    ///     `NoProcess`, `NoConnection` (the same), `NotAccepted`, the reason for which the server
    ///     ended, a `Crash` of `WireException` when the answer is too large or of a type that is not
    ///     listed, or at once when the server waits, by way of others, for the calling process
    ///     itself; the message has the chain of calls
    /// @throws dev.pando.core.wire.WireException when the request cannot travel and has to
    public <R> R call(Dest to, Call<R> request, Duration timeout) {
        requireNonNull(request, "request");
        return calls.call(Self.orNull(), to, request, timeout, null);
    }

    /// As [#call(Dest, Call, Duration)], for a request that may be sent again when its outcome is
    /// not known: under the same id a server that has answered it gives the same answer again, and
    /// does not handle it a second time.
    ///
    /// A server keeps its last 1,000 answers, and each older one until its caller has it or has timed out
    /// ([AnswerRetention#RECENT]). It takes them along when it moves, see [Handoff]. They end with it unless it is
    /// a [DurableServer]: what a request does elsewhere needs the id for an idempotency key, see [Self#requestId].
    /// If the server has left the request open, a repeated one waits for the same answer.
    ///
    /// @param id from [#newRef] or [Ref#ofKey]
    /// @throws ExitException also with `Overloaded` while the server keeps 100,000 answers that have not arrived,
    ///     and with `NoProcess` if the server has ended before it came to the request
    public <R> R callOnce(Ref id, Dest to, Call<R> request, Duration timeout) {
        return callOnce(id, to, request, timeout, timeout);
    }

    /// As [#callOnce(Ref, Dest, Call, Duration)], for a caller that gives up later than this one try. Until then a
    /// server does not end for having nothing to do ([Passivation]), since it knows the answer.
    ///
    /// @param repeats how long the request may be sent again in all, from now
    public <R> R callOnce(Ref id, Dest to, Call<R> request, Duration timeout, Duration repeats) {
        return callOnce(id, to, request, timeout, repeats, AnswerRetention.RECENT);
    }

    /// As [#callOnce(Ref, Dest, Call, Duration, Duration)], and says how long the server keeps the answer.
    public <R> R callOnce(
            Ref id, Dest to, Call<R> request, Duration timeout, Duration repeats, AnswerRetention retention) {
        requireNonNull(id, "id");
        requireNonNull(request, "request");
        requireNonNull(retention, "retention");
        return calls.call(
                Self.orNull(), to, request, timeout, new Request.Repeatable(id, deadline(repeats), retention));
    }

    /// Sends a cast with an id, and waits until the server has handled it. Under the same id it can be sent again,
    /// as with [#callOnce(Ref, Dest, Call, Duration, Duration, AnswerRetention)] and
    /// [AnswerRetention#UNTIL_RECEIVED].
    ///
    /// A node of release 0.2 or older cannot confirm a cast. It gets an ordinary one, and this returns at once.
    ///
    /// @throws ExitException as a call does
    public void castOnce(Ref id, Pid to, Cast message, Duration timeout, Duration repeats) {
        requireNonNull(message, "message");
        try {
            callOnce(id, to, new ConfirmedCast(payload(message)), timeout, repeats, AnswerRetention.UNTIL_RECEIVED);
        } catch (ExitException e) {
            if (!(e.reason() instanceof ExitReason.NotAccepted) || understands(to.node(), Feature.CONFIRMED_CASTS)) {
                throw e;
            }
            cast(to, message);
        }
    }

    /// Puts an item of the runtime's own into the mailbox of a server of this node, if it lives.
    void deliverHere(Pid server, Object item) {
        if (!isOurs(server)) {
            throw new IllegalArgumentException(server + " is not on " + name);
        }
        LocalProcess process = here(server);
        if (process != null) {
            process.deliver(item);
        }
    }

    /// Sends a request to several servers at once and waits until all have answered, or the time is
    /// up.
    ///
    /// A bounded mailbox of this node that is full refuses at once, since the others would wait
    /// too; where the queue to a node is full, it is asked after the others.
    ///
    /// @return the answers by destination, and why there is none from the others; see [#call] for
    ///     the reasons
    /// @throws dev.pando.core.wire.WireException when the request cannot travel and has to
    public <R> MultiReply<R> multiCall(Collection<? extends Dest> to, Call<R> request, Duration timeout) {
        requireNonNull(request, "request");
        return calls.multiCall(Self.orNull(), List.copyOf(to), request, timeout);
    }

    /// Answers a call that a server has left open, from any thread; see [From#reply].
    public <R> void reply(From<R> from, R value) {
        LocalProcess self = Self.orNull();
        if (self == null || !(self.loop() instanceof GenServerLoop<?, ?> server) || !server.holds(from, value)) {
            calls.reply(from, value);
        }
    }

    /// Where a destination is now; a [Via] that nobody holds stays what it is.
    Dest resolve(Dest to) {
        return switch (to) {
            case Pid _, Name _ -> to;
            case Via via ->
                via.registry().lookup(via.key()).<Dest>map(pid -> pid).orElse(via);
            case RemoteName remote -> remote.node().equals(name) ? remote.name() : remote;
        };
    }

    // ---- for registries, clusters and other parts of the runtime

    /// Whether the process is of this incarnation of this node.
    public boolean isHere(Pid pid) {
        return pid.incarnation() == incarnation && pid.node().equals(name);
    }

    /// A token for a claim that is made now.
    public Token nextToken() {
        return new Token(hybridClock.next(), name, incarnation);
    }

    /// A token for a claim that is made now and comes after another one of the same key.
    ///
    /// @param stamp that of the other one
    public Token nextTokenAfter(long stamp) {
        return new Token(hybridClock.nextAfter(stamp), name, incarnation);
    }

    /// What a local process holds, in the order of its claims: see [#grant]. Empty when it has
    /// ended.
    public List<Object> held(Pid pid) {
        LocalProcess process = here(pid);
        return process == null ? List.of() : process.heldKeys();
    }

    /// A reference that nobody else has.
    public Ref newRef() {
        return new Ref(name, incarnation, refs.incrementAndGet());
    }

    /// Lets a local process know that it holds a key – one of a registry as a [Via] – for
    /// [Self#token], and runs `ending` at its end before anybody is told. `false` when the process
    /// has ended already; `ending` does not run then.
    public boolean grant(Pid pid, Object key, Token token, Runnable ending) {
        LocalProcess process = here(pid);
        return process != null && process.hold(key, token, null, ending);
    }

    /// As [#grant(Pid, Object, Token, Runnable)], for a key that is held only as long as a lease is
    /// valid: the process exits before it handles a message after that.
    public boolean grant(Pid pid, Object key, Token token, Lease lease, Runnable ending) {
        LocalProcess process = here(pid);
        return process != null && process.hold(key, token, lease, ending);
    }

    /// Takes a grant back, whose key the process has given up.
    public void revoke(Pid pid, Object key, Token token) {
        LocalProcess process = here(pid);
        if (process != null) {
            process.revoke(key, token);
        }
    }

    /// Registers more protocols than the node was started with. A library calls this for its own messages.
    ///
    /// @throws dev.pando.core.wire.WireException when a listed type is not serializable
    public void addProtocols(Protocols more) {
        distribution.addProtocols(more);
    }

    /// The former name of [#addProtocols].
    public void speak(Protocols more) {
        addProtocols(more);
    }

    /// Whether a node can read what came with a feature; `false` when there is no session with it.
    ///
    /// Ask before each message of a type that [dev.pando.core.wire.Requires] the feature. Send an older node what
    /// its own release understood.
    public boolean understands(NodeName peer, Feature feature) {
        return peer.equals(name) || distribution.understands(peer, feature);
    }

    /// The types that the node can send and read now, for tests that compare two releases of a program. What the
    /// later release lacks, or has under another name, is lost while nodes of both run.
    public List<WireType> types() {
        return distribution.codec().types();
    }

    /// A value as bytes, for whoever keeps what it need not understand.
    ///
    /// @throws dev.pando.core.wire.WireException when the value cannot travel
    public byte[] encode(Object value) {
        return distribution.codec().encode(value);
    }

    /// As [#encode], for keys: equal ones give equal bytes, on all nodes whose releases have the same
    /// fields in them.
    ///
    /// @throws dev.pando.core.wire.WireException when the key cannot travel, or has a set or a map in
    ///     it, which have no order
    public byte[] encodeKey(Object key) {
        return distribution.codec().encodeKey(key);
    }

    /// The value that [#encode] or [#encodeKey] has made bytes of, here or on another node.
    ///
    /// @throws dev.pando.core.wire.WireException when this node does not speak it
    public Object decode(byte[] bytes) {
        return distribution.codec().decode(Object.class, bytes);
    }

    /// Connects the node to its one transport. It may take the place of another one that could not connect.
    ///
    /// @throws IllegalStateException when it has one
    public void attach(Transport transport) {
        distribution.attach(transport);
    }

    /// How many calls of other nodes wait for servers of this one.
    int servedCalls() {
        return distribution.served();
    }

    /// Frames from other nodes that were refused since the start.
    public long refusedFrames() {
        return distribution.refused();
    }

    // ---- the rest of the package

    /// Whether the log may tell of one more message that was dropped.
    boolean mayLogDropped() {
        return distribution.mayLog();
    }

    Codec codec() {
        return distribution.codec();
    }

    Calls calls() {
        return calls;
    }

    Signals signals() {
        return signals;
    }

    ProcessRunner runner() {
        return runner;
    }

    void crashed(LocalProcess process, ExitReason reason) {
        crashes.add(host.clock().now(), process.pid, process.label(), reason);
    }

    ProcessStarter starter() {
        return starter;
    }

    ProcessStopper stopper() {
        return stopper;
    }

    RemoteStarts remoteStarts() {
        return distribution.starts();
    }

    static ExitReason reasonOf(Throwable thrown) {
        return thrown instanceof ExitException exit ? exit.reason() : ExitReason.Crash.of(thrown);
    }

    /// Ends all links, monitors and calls that crossed a session which has ended, with `NoConnection`.
    void lost(NodeName peer) {
        ExitReason reason = new ExitReason.NoConnection(peer);
        processes.inOrder().forEach(process -> process.lose(peer, reason));
        calls.lost(peer, reason);
    }

    /// Whether the process is or was one of a node of this name. Those of former incarnations are
    /// nobody: nothing about them is ever asked of another node.
    boolean isOurs(Pid pid) {
        return pid.node().equals(name);
    }

    /// All that live, in the order of their starts.
    List<LocalProcess> living() {
        return processes.inOrder();
    }

    @Nullable
    LocalProcess here(Pid pid) {
        return isHere(pid) ? processes.get(pid.serial()) : null;
    }

    @Nullable
    LocalProcess here(Address address) {
        return switch (address) {
            case Pid pid -> here(pid);
            case Name local -> names.get(local);
        };
    }

    boolean isMine(Ref ref) {
        return ref.incarnation() == incarnation && ref.node().equals(name);
    }

    /// `Clock.nanos` at the end of a wait that starts now.
    long deadline(Duration timeout) {
        return host.clock().nanos() + nanos(timeout);
    }

    static long nanos(Duration timeout) {
        if (timeout.isNegative()) {
            return 0;
        }
        return timeout.compareTo(FOREVER) > 0 ? FOREVER.toNanos() : timeout.toNanos();
    }

    void parkUntil(long deadlineNanos) {
        if (deadlineNanos == Long.MAX_VALUE) {
            host.scheduler().park();
        } else {
            host.scheduler().parkUntil(deadlineNanos);
        }
    }

    static Payload payload(Object message) {
        return new Payload(message);
    }

    /// Whether [#close] was called. From then on only the node's own processes can start others: plain ones, until
    /// the shutdown is over.
    public boolean isClosed() {
        return starter.isClosed();
    }

    /// Stops what [#start] started, last first, kills what is left, and ends the timers. Waits 30
    /// seconds at most.
    ///
    /// An interrupt of the calling thread changes nothing of that, and is kept. A process that calls
    /// this and is stopped by it exits at once, and the rest is stopped in order without it.
    @Override
    public void close() {
        starter.close(this::closeNow);
    }

    private void closeNow() {
        processes.inOrder().forEach(LocalProcess::kill);
        // A transport that parts from the others may wait for them.
        boolean interrupted = Thread.interrupted();
        try {
            distribution.close();
        } finally {
            host.scheduler().close();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public String toString() {
        return name.toString();
    }
}
