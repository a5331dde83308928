package dev.pando.cluster.internal.sessions;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.NodeDown;
import dev.pando.cluster.NodeDown.Reason;
import dev.pando.cluster.NodeUp;
import dev.pando.cluster.PeerInfo;
import dev.pando.cluster.spi.Engine;
import dev.pando.cluster.spi.Refusal;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Notice;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.spi.Clock;
import dev.pando.core.spi.Host;
import dev.pando.core.spi.Scheduler;
import dev.pando.core.spi.Transport;
import dev.pando.core.wire.Codec;
import dev.pando.core.wire.Feature;
import dev.pando.core.wire.WireException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// All sessions of one node: the transport that a cluster gives it.
///
/// Sessions begin and end one at a time, each under the turn, so that of two starts of one node the earlier
/// is down before the later is up. Locks are taken in this order: turn, link, tables; a second link's only
/// under the turn.
public final class Sessions implements Transport {

    private static final Logger log = LoggerFactory.getLogger(Cluster.class);
    private static final int VERSION = 1;
    private static final Duration TICK = Duration.ofMillis(250);
    private static final Duration SEEK = Duration.ofMillis(200);
    private static final Duration FAREWELL = Duration.ofSeconds(2);
    private static final int FORMERS_MAX = 64;

    private final Node node;
    private final SortedMap<String, String> labels;
    private final Set<Feature> features;
    private final Set<String> featureNames;
    private final int signalBytesMax;
    private final Host host;
    private final Codec codec = Codec.builder().roots(SessionFrame.class).build();
    private final AtomicLong numbers;
    private final AtomicReference<@Nullable Inbound> inbound = new AtomicReference<>();
    private final AtomicReference<@Nullable Engine> engine = new AtomicReference<>();
    private final Set<Pid> subscribers = new LinkedHashSet<>();
    private final Waiters waiters;
    private final List<Attempt> attempts = new CopyOnWriteArrayList<>();
    private final Refusals refusals;

    private final AtomicReference<Attachment> attachment = new AtomicReference<>(Attachment.ATTACHED);

    private final Object turn = new Object();

    private final Object lock = new Object();
    private final Map<Engine.Member, PeerLink> links = new LinkedHashMap<>();
    private final Map<String, PeerLink> up = new TreeMap<>();
    private final Map<String, Long> incarnations = new TreeMap<>();
    private List<Engine.Member> view = List.of();
    /// The last members that were lost.
    private final Map<Engine.Member, PeerLink.Former> formers = new LinkedHashMap<>();

    private final AtomicBoolean superseded = new AtomicBoolean();
    /// Whether this node ends its sessions because it leaves.
    private volatile boolean leaving;

    private enum Attachment {
        ATTACHED,
        /// The node could not join, and may be given another transport.
        FAILED,
        DETACHED
    }

    /// A call that connects to an address and waits.
    private static final class Attempt {
        private final InetSocketAddress address;
        /// The node there has this node's name, so there will be no session with it.
        private volatile boolean foundNamesake;

        Attempt(InetSocketAddress address) {
            this.address = address;
        }
    }

    /// What one engine tells; nothing once it was left.
    private record EngineListener(Sessions sessions, Engine engine) implements Engine.Listener {
        @Override
        public void view(Engine.View installed) {
            sessions.view(engine, installed.members());
        }

        @Override
        public void frame(Engine.Member from, byte[] frame) {
            sessions.frame(engine, from, frame);
        }

        @Override
        public void stray(Engine.Member from) {
            sessions.stray(engine, from);
        }

        @Override
        public void refused(Refusal kind, String origin, String why) {
            sessions.refusals.add(kind, origin, why);
        }
    }

    /// @param features that this node has; all but in tests
    public Sessions(Node node, SortedMap<String, String> labels, Set<Feature> features, int signalBytesMax) {
        this.node = node;
        this.labels = labels;
        this.features = features;
        this.featureNames = features.stream().map(Feature::name).collect(Collectors.toCollection(TreeSet::new));
        this.signalBytesMax = signalBytesMax;
        this.host = node.host();
        this.waiters = new Waiters(host);
        this.refusals = new Refusals(node.name(), host.clock());
        numbers = new AtomicLong(node.hybridClock().next());
    }

    // ---- what the cluster asks

    /// Joins the group with a new engine, and returns that.
    public Engine join(Supplier<Engine> engines) {
        Attachment before = attachment.getAndUpdate(now -> now == Attachment.FAILED ? Attachment.ATTACHED : now);
        if (before == Attachment.DETACHED) {
            throw new IllegalStateException(
                    node.name() + " was given another cluster, since it could not join this one");
        }
        try {
            Engine mine = engines.get();
            join(mine);
            return mine;
        } catch (RuntimeException e) {
            attachment.compareAndSet(Attachment.ATTACHED, Attachment.FAILED);
            throw e;
        }
    }

    @Override
    public boolean detach() {
        return engine.get() == null && attachment.compareAndSet(Attachment.FAILED, Attachment.DETACHED);
    }

    private void join(Engine mine) {
        try {
            takeOver(mine);
            mine.join(new EngineListener(this, mine));
        } catch (RuntimeException e) {
            leave(mine);
            throw e;
        }
        if (isCurrent(mine)) {
            log.info(
                    "{} has joined its cluster, and listens on {}",
                    node.name(),
                    mine.address(mine.self()).map(Sessions::text).orElse("no address"));
        } else {
            // Whoever joined here was killed meanwhile, and has a successor.
            mine.close();
        }
    }

    /// Makes an engine the current one. Leaves the group first, should an earlier member have been killed.
    ///
    /// The thread of a killed member may come here after its successor. It exits, and leaves that engine alone.
    private void takeOver(Engine mine) {
        while (true) {
            Engine former;
            synchronized (turn) {
                if (Self.inProcess()) {
                    Self.checkpoint();
                }
                former = engine.compareAndExchange(null, mine);
                if (former == null) {
                    leaving = false;
                    return;
                }
            }
            leave(former);
        }
    }

    /// Tells the others, ends all sessions and leaves the group that one engine has joined. What was sent before
    /// goes out first, if it can within two seconds.
    public void leave(Engine mine) {
        if (isCurrent(mine)) {
            leaving = true;
            if (hasView()) {
                log.info("{} leaves its cluster", node.name());
            }
            long deadline = host.clock().nanos() + FAREWELL.toNanos();
            awaitSent(deadline);
            synchronized (turn) {
                if (isCurrent(mine)) {
                    links().forEach(link -> link.part(Reason.LEFT));
                }
            }
            awaitSent(deadline);
            synchronized (turn) {
                view(mine, List.of());
                engine.compareAndSet(mine, null);
            }
        }
        mine.close();
    }

    private boolean hasView() {
        synchronized (lock) {
            return !view.isEmpty();
        }
    }

    private boolean isCurrent(Engine one) {
        return one.equals(engine.get());
    }

    private void awaitSent(long deadlineNanos) {
        for (PeerLink link : links()) {
            link.outbox().awaitSent(host.clock(), deadlineNanos);
        }
    }

    private List<PeerLink> links() {
        synchronized (lock) {
            return List.copyOf(links.values());
        }
    }

    public List<NodeName> nodes() {
        synchronized (lock) {
            return up.keySet().stream().map(NodeName::of).toList();
        }
    }

    /// The node of the oldest member, when there is a session with it or it is this one.
    public Optional<NodeName> oldest() {
        Engine running = engine.get();
        synchronized (lock) {
            if (running == null || view.isEmpty()) {
                return Optional.empty();
            }
            Engine.Member oldest = view.getFirst();
            if (oldest.equals(running.self())) {
                return Optional.of(node.name());
            }
            return up.entrySet().stream()
                    .filter(entry -> entry.getValue().member().equals(oldest))
                    .map(entry -> NodeName.of(entry.getKey()))
                    .findFirst();
        }
    }

    public void subscribe(Pid pid) {
        if (!node.isHere(pid)) {
            throw new IllegalArgumentException(pid + " is not of " + node.name() + "; subscribe at its own node");
        }
        synchronized (lock) {
            purgeSubscribers();
            subscribers.add(pid);
        }
    }

    public void unsubscribe(Pid pid) {
        synchronized (lock) {
            subscribers.remove(pid);
        }
    }

    public boolean awaitNodes(int others, Duration timeout) {
        return waiters.await(() -> nodes().size() >= others, timeout, timeout);
    }

    /// Asks the engine for whoever listens there, again and again, and wants a session with it.
    public Optional<NodeName> connect(InetSocketAddress address, Duration timeout) {
        Attempt attempt = new Attempt(address);
        attempts.add(attempt);
        try {
            boolean ended = waiters.await(
                    () -> {
                        seek(address);
                        return attempt.foundNamesake || at(address).isPresent();
                    },
                    timeout,
                    SEEK);
            if (attempt.foundNamesake) {
                log.warn(
                        "{} cannot connect to {}: the node there has the same name. Give each node a name of its own",
                        node.name(),
                        text(address));
                return Optional.empty();
            }
            return ended ? at(address) : Optional.empty();
        } finally {
            attempts.remove(attempt);
        }
    }

    private void seek(InetSocketAddress address) {
        Engine running = running();
        if (isMe(running, address)) {
            return;
        }
        List<PeerLink> there = links().stream()
                .filter(link -> running.address(link.member()).equals(Optional.of(address)))
                .toList();
        if (there.isEmpty()) {
            running.seek(address);
        }
        there.forEach(this::want);
    }

    public void forget(InetSocketAddress address) {
        Engine current = engine.get();
        if (current != null) {
            current.forget(address);
        }
    }

    public Optional<InetSocketAddress> address() {
        Engine running = running();
        return running.address(running.self());
    }

    private Optional<NodeName> at(InetSocketAddress address) {
        Engine running = running();
        if (isMe(running, address)) {
            return Optional.of(node.name());
        }
        return connected().entrySet().stream()
                .filter(entry -> running.address(entry.getValue().member()).equals(Optional.of(address)))
                .map(entry -> NodeName.of(entry.getKey()))
                .findFirst();
    }

    /// The links that have a session, by node: a copy, since a link or the engine is asked without the tables' lock.
    private Map<String, PeerLink> connected() {
        synchronized (lock) {
            return new TreeMap<>(up);
        }
    }

    private static boolean isMe(Engine running, InetSocketAddress address) {
        return running.address(running.self()).equals(Optional.of(address));
    }

    private Engine running() {
        Engine running = engine.get();
        if (running == null) {
            throw new IllegalStateException(
                    superseded.get()
                            ? node.name()
                                    + " has left its cluster: a later start of it has taken its place. If both are"
                                    + " wanted, give each node a name of its own"
                            : node.name() + " has not joined its cluster; start the cluster's child first");
        }
        return running;
    }

    /// Wants a session with a node that the engine knows.
    public boolean connect(NodeName name, Duration timeout) {
        return name.equals(node.name())
                || waiters.await(
                        () -> {
                            links().stream().filter(link -> isOf(link, name)).forEach(this::want);
                            return nodes().contains(name);
                        },
                        timeout,
                        SEEK);
    }

    private void want(PeerLink link) {
        synchronized (turn) {
            link.want();
        }
    }

    /// Ends the session with a node, and begins none until one of the two connects.
    public boolean disconnect(NodeName name) {
        synchronized (turn) {
            boolean connected = nodes().contains(name);
            links().stream().filter(link -> isOf(link, name)).forEach(link -> link.part(Reason.DISCONNECTED));
            return connected;
        }
    }

    private static boolean isOf(PeerLink link, NodeName name) {
        return link.identity().map(Peer::node).equals(Optional.of(name.toString()));
    }

    public List<PeerInfo> peers() {
        Map<String, PeerLink> connected;
        Map<String, Long> starts;
        synchronized (lock) {
            connected = new TreeMap<>(up);
            starts = new TreeMap<>(incarnations);
        }
        return connected.entrySet().stream()
                .map(entry ->
                        entry.getValue().info(NodeName.of(entry.getKey()), starts.getOrDefault(entry.getKey(), 0L)))
                .toList();
    }

    public SortedMap<String, String> labels() {
        return labels;
    }

    public Optional<SortedMap<String, String>> labels(NodeName of) {
        if (of.equals(node.name())) {
            return Optional.of(labels);
        }
        PeerLink link;
        synchronized (lock) {
            link = up.get(of.toString());
        }
        return Optional.ofNullable(link).map(PeerLink::labels);
    }

    public Map<Refusal, Long> refused() {
        Map<Refusal, Long> counts = new EnumMap<>(Refusal.class);
        for (Refusal kind : Refusal.values()) {
            counts.put(kind, refused(kind));
        }
        return Collections.unmodifiableMap(counts);
    }

    public long refused(Refusal kind) {
        return kind == Refusal.SIGNAL ? node.refusedFrames() : refusals.count(kind);
    }

    // ---- what the node asks

    @Override
    public void open(Inbound opened) {
        inbound.set(opened);
    }

    Clock clock() {
        return host.clock();
    }

    @Override
    public int signalBytesMax() {
        return signalBytesMax;
    }

    @Override
    public void close() {
        Engine current = engine.get();
        if (current != null) {
            leave(current);
        }
    }

    // ---- what the engine tells

    private void view(Engine from, List<Engine.Member> members) {
        synchronized (turn) {
            if (isCurrent(from)) {
                install(from, members);
            }
        }
    }

    private void install(Engine from, List<Engine.Member> members) {
        List<PeerLink> gone = new ArrayList<>();
        List<PeerLink> come = new ArrayList<>();
        synchronized (lock) {
            view = members;
            for (PeerLink link : List.copyOf(links.values())) {
                if (!members.contains(link.member())) {
                    links.remove(link.member());
                    gone.add(link);
                }
            }
            for (Engine.Member member : members) {
                if (!member.equals(from.self()) && !links.containsKey(member)) {
                    PeerLink link = new PeerLink(member, this, host.scheduler());
                    links.put(member, link);
                    come.add(link);
                }
            }
        }
        Reason why = members.isEmpty() ? Reason.LEFT : Reason.UNREACHABLE;
        gone.forEach(link -> {
            if (why == Reason.UNREACHABLE) {
                link.former().ifPresent(former -> remember(link.member(), former));
            }
            link.vanished(why);
        });
        for (PeerLink link : come) {
            host.scheduler().start("pando-sender-" + node.name(), () -> sendAll(from, link));
            link.appeared();
        }
    }

    private void remember(Engine.Member gone, PeerLink.Former former) {
        synchronized (lock) {
            formers.remove(gone);
            if (formers.size() == FORMERS_MAX) {
                formers.remove(formers.keySet().iterator().next());
            }
            formers.put(gone, former);
        }
    }

    /// A member that was dropped has not noticed, and waits for answers that do not come: tells it.
    private void stray(Engine heard, Engine.Member from) {
        PeerLink.Former former;
        long latest;
        synchronized (lock) {
            former = isCurrent(heard) && !links.containsKey(from) ? formers.get(from) : null;
            latest =
                    former == null ? 0 : incarnations.getOrDefault(former.peer().node(), Long.MIN_VALUE);
        }
        if (former == null) {
            return;
        }
        boolean replaced =
                latest > former.peer().incarnation() && former.features().contains(Feature.SUPERSEDED);
        Optional<? extends SessionFrame> told =
                replaced ? Optional.of(new SessionFrame.Superseded(former.peer().node(), latest)) : former.over();
        told.ifPresent(frame -> heard.tell(from, codec.encode(frame, former.features())));
    }

    private void frame(Engine heard, Engine.Member from, byte[] bytes) {
        PeerLink link;
        synchronized (lock) {
            link = isCurrent(heard) ? links.get(from) : null;
        }
        if (link == null) {
            // A stranger, or a member whose view came first; it says hello again.
            refusals.add(Refusal.STRANGER, nameOf(from), "it is no member");
            return;
        }
        if (bytes.length == 0) {
            // It has come before the view that makes its sender a member. The engine has kept its place in the order
            // and nothing else; the sender says it again, or begins a new session.
            refusals.add(Refusal.STRANGER, nameOf(from), "it was no member when it sent this");
            return;
        }
        try {
            SessionFrame frame = codec.decode(SessionFrame.class, bytes);
            if (!link.goesOn(frame)) {
                synchronized (turn) {
                    if (admits(link, frame)) {
                        link.frame(frame);
                    }
                }
            }
            if (link.isBroken()) {
                refuse(from, "it does not keep to what was told in its session; a new one begins");
                synchronized (turn) {
                    link.mend();
                }
            }
        } catch (WireException | IllegalArgumentException e) {
            refuse(from, e.getMessage());
        }
    }

    /// Refuses a member that speaks another version, has this node's name, or is an earlier start of a node
    /// we are in session with. Data may begin a session as an ack does.
    private boolean admits(PeerLink link, SessionFrame frame) {
        return switch (frame) {
            case SessionFrame.Hello hello
            when hello.version() != VERSION -> {
                refuse(link.member(), "it speaks session version " + hello.version() + ", this node " + VERSION);
                yield false;
            }
            case SessionFrame.Hello hello -> admits(link, hello.node(), hello.incarnation());
            case SessionFrame.Ack ack -> admits(link, ack.node(), ack.incarnation());
            case SessionFrame.Data _ ->
                link.identity()
                        .filter(peer -> !admits(link, peer.node(), peer.incarnation()))
                        .isEmpty();
            case SessionFrame.Reset _, SessionFrame.Bye _ -> true;
            case SessionFrame.Superseded(String name, long by) -> {
                if (name.equals(node.name().toString()) && by > node.incarnation()) {
                    superseded();
                }
                yield false;
            }
        };
    }

    /// A later start of this node is in the cluster, so whatever runs here runs there, too. Nothing of it must go on.
    private void superseded() {
        if (!superseded.getAndSet(true)) {
            log.error(
                    "{} closes, with all its processes: a later start of it has taken its place in the cluster. If both"
                            + " are wanted, give each node a name of its own",
                    node.name());
            host.scheduler().start("pando-superseded-" + node.name(), node::close);
        }
    }

    private boolean admits(PeerLink link, String name, long incarnation) {
        NodeName.of(name);
        if (name.equals(node.name().toString())) {
            if (incarnation > node.incarnation()) {
                // This node closes, perhaps before its hello has arrived: the other one would never know why.
                link.outbox().add(hello(freshNumber(), false));
                superseded();
            }
            tellAttempts(link.member());
            refuse(link.member(), "it is called " + name + ", as this node is; give each node a name of its own");
            return false;
        }
        synchronized (lock) {
            PeerLink other = up.get(name);
            if (other == null || other == link || incarnation >= incarnations.getOrDefault(name, Long.MIN_VALUE)) {
                return true;
            }
        }
        refuse(link.member(), "a later start of " + name + " is here already");
        return false;
    }

    private void tellAttempts(Engine.Member namesake) {
        Engine current = engine.get();
        if (current != null && !attempts.isEmpty()) {
            Optional<InetSocketAddress> address = current.address(namesake);
            attempts.stream()
                    .filter(attempt -> address.equals(Optional.of(attempt.address)))
                    .forEach(attempt -> attempt.foundNamesake = true);
            waiters.wake();
        }
    }

    private void refuse(Engine.Member from, @Nullable String why) {
        refusals.add(Refusal.SESSION, nameOf(from), String.valueOf(why));
    }

    /// A member as its user knows it: by its node, or else by where it listens.
    private String nameOf(Engine.Member member) {
        Optional<PeerLink> link;
        Optional<Peer> former;
        synchronized (lock) {
            link = Optional.ofNullable(links.get(member));
            former = Optional.ofNullable(formers.get(member)).map(PeerLink.Former::peer);
        }
        Engine current = engine.get();
        return link.flatMap(PeerLink::identity)
                .or(() -> former)
                .map(Peer::node)
                .filter(name -> !name.equals(node.name().toString()))
                .or(() -> Optional.ofNullable(current)
                        .flatMap(running -> running.address(member))
                        .map(Sessions::text))
                .orElse("a node that has not told its name");
    }

    /// `127.0.0.1:7800`, as it is configured.
    private static String text(InetSocketAddress address) {
        return address.getAddress() == null
                ? address.toString()
                : address.getAddress().getHostAddress() + ":" + address.getPort();
    }

    // ---- what the links do

    private void sendAll(Engine running, PeerLink link) {
        boolean warned = false;
        for (Optional<SessionFrame> frame = link.outbox().take();
                frame.isPresent();
                frame = link.outbox().take()) {
            try {
                running.send(link.member(), codec.encode(frame.get(), link.features()));
                warned = false;
            } catch (Throwable e) {
                // An error, too, must not end the only thread that sends to this member.
                boolean expected = isExpected(running, frame.get(), e);
                log.atLevel(expected || warned ? Level.DEBUG : Level.WARN)
                        .setCause(e)
                        .log("{} cannot send to {}, and tries again", node.name(), nameOf(link.member()));
                warned |= !expected;
                synchronized (turn) {
                    link.lost(frame.get());
                }
            }
        }
    }

    /// That signals are lost is told by the end of their session, unless there is more to it.
    private boolean isExpected(Engine running, SessionFrame frame, Throwable why) {
        return !isCurrent(running) || (frame instanceof SessionFrame.Data && why instanceof RuntimeException);
    }

    long freshNumber() {
        return numbers.incrementAndGet();
    }

    SessionFrame hello(long mine, boolean wanted) {
        return new SessionFrame.Hello(
                VERSION, mine, node.name().toString(), node.incarnation(), wanted, labels, featureNames);
    }

    SessionFrame ack(long theirs, long mine) {
        return new SessionFrame.Ack(theirs, mine, node.name().toString(), node.incarnation(), labels, featureNames);
    }

    /// What this node and a member both understand, of what the member has told.
    Set<Feature> common(Set<String> told) {
        Set<Feature> common = EnumSet.noneOf(Feature.class);
        features.stream().filter(feature -> told.contains(feature.name())).forEach(common::add);
        return Collections.unmodifiableSet(common);
    }

    /// Says hello again, as long as there is no answer.
    void tickLater(PeerLink link) {
        Scheduler scheduler = host.scheduler();
        scheduler.at(host.clock().nanos() + TICK.toNanos(), link::tick);
    }

    /// Ends the session with an earlier start of the same node, should it be there still.
    Receiver begun(PeerLink link, Peer peer, Session session) {
        PeerLink earlier;
        synchronized (lock) {
            earlier = up.get(peer.node());
        }
        if (earlier != null) {
            earlier.drop();
        }
        // Before it is listed: whoever finds it there may send at once.
        Receiver receiver = door().up(peer, session);
        List<Pid> told;
        int count;
        synchronized (lock) {
            up.put(peer.node(), link);
            incarnations.put(peer.node(), peer.incarnation());
            told = liveSubscribers();
            count = up.size() + 1;
        }
        log.info("{} is connected to {}. Nodes in its cluster: {}", node.name(), peer.node(), count);
        tell(told, new NodeUp(NodeName.of(peer.node()), peer.incarnation()));
        return receiver;
    }

    void ended(PeerLink link, Peer peer, Receiver receiver, Reason why) {
        List<Pid> told;
        int count;
        synchronized (lock) {
            if (up.remove(peer.node(), link)) {
                incarnations.remove(peer.node());
            }
            told = liveSubscribers();
            count = up.size() + 1;
        }
        boolean ours = leaving && why == Reason.LEFT;
        log.atLevel(ours ? Level.DEBUG : SessionEnds.level(why))
                .log(SessionEnds.text(why) + ". Nodes in its cluster: {}", node.name(), peer.node(), count);
        receiver.down();
        tell(told, new NodeDown(NodeName.of(peer.node()), peer.incarnation(), why));
    }

    /// Taken together with the change that they are told of: whoever finds a node listed and subscribes then is not
    /// told that it has come.
    private List<Pid> liveSubscribers() {
        purgeSubscribers();
        return List.copyOf(subscribers);
    }

    private void tell(List<Pid> told, Notice notice) {
        told.forEach(pid -> node.send(pid, notice));
        waiters.wake();
    }

    /// Not only when a node comes or goes: in a quiet cluster that may be never.
    private void purgeSubscribers() {
        subscribers.removeIf(pid -> !node.isAlive(pid));
    }

    /// How many are told, for tests.
    int subscribers() {
        synchronized (lock) {
            return subscribers.size();
        }
    }

    private Inbound door() {
        Inbound opened = inbound.get();
        if (opened == null) {
            throw new IllegalStateException("the transport was not attached to its node");
        }
        return opened;
    }
}
