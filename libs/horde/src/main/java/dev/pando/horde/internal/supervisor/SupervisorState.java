package dev.pando.horde.internal.supervisor;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.NodeUp;
import dev.pando.core.ChildSpec;
import dev.pando.core.Down;
import dev.pando.core.ExitReason;
import dev.pando.core.From;
import dev.pando.core.HandOver;
import dev.pando.core.HybridClock;
import dev.pando.core.Inheritance;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Notice;
import dev.pando.core.Passivation;
import dev.pando.core.Pid;
import dev.pando.core.Ref;
import dev.pando.core.Self;
import dev.pando.core.Token;
import dev.pando.core.internal.lifecycle.NodeLifecycle;
import dev.pando.core.internal.server.WorkerNotice;
import dev.pando.core.wire.Payload;
import dev.pando.core.wire.WireException;
import dev.pando.horde.ChildState;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.Quorum;
import dev.pando.horde.SupervisorMembers;
import dev.pando.horde.SupervisorOptions;
import dev.pando.horde.internal.CrashSummary;
import dev.pando.horde.internal.GroupedLog;
import dev.pando.horde.internal.supervisor.SupervisorProtocol.Ensured;
import dev.pando.horde.internal.supervisor.SupervisorProtocol.Moved;
import dev.pando.horde.internal.supervisor.SupervisorProtocol.Terminated;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// The state of a distributed supervisor's server. It dispatches each message and signal to the component that
/// handles it, and drives the components when peers join, leave or send updates.
///
/// Each component owns its data. [RecordStore] has the records of all children, [LocalChildren] the processes of
/// this node, [StartRouter] the requests for children, [Failover] the children of lost nodes, and [Moves] those
/// that change nodes.
final class SupervisorState implements Moves.Context {

    private static final Logger log = LoggerFactory.getLogger(DistributedSupervisor.class);
    /// The states under way take at most one of so many shares of the heap.
    private static final int HEAP_SHARES = 16;

    private static final Duration TICK = Duration.ofSeconds(1);
    /// How long tombstones are kept, and the records of temporary children whose node is lost.
    private static final Duration TOMBSTONE_RETENTION = Duration.ofMinutes(10);
    /// How long the tombstones of passivated children are kept.
    private static final Duration PASSIVATED_RETENTION = Duration.ofSeconds(5);

    /// How long the server waits for the rest of its tree. It may be a voter, so its peers must not wait longer.
    private static final Duration TREE_START_TIMEOUT = Duration.ofSeconds(3);

    /// The node's tree has started, or has had its [#TREE_START_TIMEOUT].
    record IntroductionDue() implements Notice {}

    private final Node node;
    private final ChildDirectory directory;
    private final ChildNames names;
    private final Duration drainTime;
    private final Replica replica = new Replica();
    private final Builds builds;
    private final Specs specs;
    private final FailedRestores restores;
    private final DeployCheck deployCheck;
    private final Outbox outbox;
    private final Peers peers;
    private final OtherScopes otherScopes;
    private final RecordStore records;
    private final GroupedLog eventLog;
    private final LostStates lostStates;
    private final Placer placer;
    private final IdleChildren idle;
    private final PausedChildren paused;
    private final StateMessages states;
    private final Merges merges;
    private final ConflictLosers losers;
    private final Moves moves;
    private final Rebalancer rebalancer;
    private final Adoptions adoptions;
    private final PendingStarts pending;
    private final LocalChildren children;
    private final FencedChildren fenced;
    private final SuspendedStates suspendedStates;
    private final Guard guard;
    private final Failover failover;
    private final StartRouter router;
    private final GracefulShutdown shutdown;
    private final Arrivals arrivals;
    private final QuorumChanges quorumChanges;
    private final PeerUpdates updates;

    SupervisorState(
            Cluster cluster,
            Name server,
            SupervisorOptions options,
            Optional<Function<String, ChildSpec>> specOf,
            ChildDirectory directory,
            Gateways gateways,
            ChildNames names) {
        this.node = cluster.node();
        this.directory = directory;
        this.names = names;
        this.drainTime = options.drain();
        String supervisor = directory.supervisor();
        Optional<Quorum> quorum = options.placement().required();
        this.builds = new Builds(cluster, directory.hasWorkers(), specOf.isPresent());
        this.specs = new Specs(node, builds, specOf);
        this.outbox = new Outbox(node);
        this.pending = new PendingStarts(outbox);
        this.peers = new Peers(
                cluster,
                server,
                gateways.scope(),
                options.placement(),
                replica,
                builds,
                quorum.filter(needed -> needed.voters().contains(node.name())).isPresent(),
                outbox);

        this.arrivals = new Arrivals(cluster, server, peers, directory, gateways.scope());
        this.otherScopes = new OtherScopes(node, server, supervisor, quorum, peers, gateways);
        Optional<PendingTakeOvers> takeOvers =
                quorum.map(needed -> new PendingTakeOvers(node.name(), needed, this::askToConfirm));
        this.guard = quorum.isPresent()
                ? new QuorumGuard(quorum.get(), cluster, peers, replica, takeOvers.orElseThrow())
                : Guard.NONE;
        this.records = new RecordStore(node, replica, peers, directory, guard.isVoter());
        this.eventLog = new GroupedLog(
                log, node, node.host().clock(), "child", "children", "of supervisor '" + supervisor + "'");
        this.lostStates = new LostStates(cluster, directory, gateways.scope(), peers, eventLog);
        this.placer = new Placer(node, options, peers, replica, builds, specs, eventLog);
        this.restores = new FailedRestores(node, replica, peers, placer);
        this.deployCheck = new DeployCheck(node, directory, options, replica, peers, builds, specs, placer, restores);
        this.idle = new IdleChildren(node, records, directory, options.passivateAfter());
        this.paused = new PausedChildren(node, options, records, eventLog);
        this.states = new StateMessages(node, outbox, eventLog);
        this.merges = new Merges(node, replica, peers, specs, idle, states, lostStates);
        this.losers = new ConflictLosers(node, merges, lostStates, options.handOver(), eventLog);
        var flow = new MoveFlow(
                directory.hasWorkers(),
                Runtime.getRuntime().maxMemory() / HEAP_SHARES,
                peers.labels()::isInOtherRegion);
        var waits = new MoveWaits(node.host().clock(), options.drain());
        this.moves = new Moves(node, this, flow, waits, states, outbox, options.handOver(), eventLog);
        this.rebalancer = new Rebalancer(options.redistribution(), moves, records, peers, placer);
        this.adoptions = new Adoptions(node, records, replica, peers, placer, specs, restores);
        this.children = new LocalChildren(
                node,
                options,
                records,
                pending,
                merges,
                adoptions,
                moves,
                idle,
                paused,
                names,
                specs,
                directory,
                lostStates,
                eventLog);
        this.suspendedStates = new SuspendedStates(node, replica, records, children);
        this.fenced = new FencedChildren(records, children);
        this.failover =
                new Failover(node, records, replica, peers, placer, specs, children, guard, otherScopes, takeOvers);
        this.quorumChanges =
                new QuorumChanges(node, supervisor, records, children, suspendedStates, moves, pending, failover);
        this.router = new StartRouter(node.name(), records, peers, placer, specs, pending, children, failover);
        this.updates = new PeerUpdates(
                node,
                peers,
                records,
                specs,
                builds,
                deployCheck,
                guard,
                failover,
                pending,
                children,
                paused,
                fenced,
                names,
                adoptions,
                moves,
                merges,
                losers);
        this.shutdown =
                new GracefulShutdown(node, supervisor, records, peers, children, moves, merges, losers, lostStates);
    }

    private Optional<Token> askToConfirm(NodeName voter, Entry claimed) {
        return peers.on(voter).map(server -> {
            Token question = node.nextToken();
            outbox.send(server, new SupervisorProtocol.Replicate(question, peers.update(List.of(claimed), List.of())));
            return question;
        });
    }

    void start() {
        Self.trapExits(true);
        directory.serverStarts();
        lostStates.listen();
        if (directory.hasWorkers()) {
            Pid self = Self.pid();
            NodeLifecycle.of(node).join().afterTreeStart(() -> node.send(self, new IntroductionDue()));
            Self.sendAfter(TREE_START_TIMEOUT, new IntroductionDue());
        } else {
            introduce();
        }
    }

    /// Meets the peers, which then place workers here. That waits for the rest of the tree, since workers may use any
    /// part of it, unless a caller needs the server earlier.
    void introduce() {
        if (!directory.isIntroduced()) {
            directory.serverMeetsPeers();
            otherScopes.start(peers.start());
            arrivals.refresh();
            Self.sendAfter(TICK, new SupervisorProtocol.Tick());
        }
    }

    Arrivals arrivals() {
        return arrivals;
    }

    void nodeDrains(GracefulShutdown.NodeDrains drain) {
        rebalancer.stop();
        placer.nodeStops();
        moves.nodeStops(drain.time());
        shutdown.begin(drain);
    }

    void handle(SupervisorProtocol message) {
        if (!directory.isIntroduced() && message instanceof SupervisorProtocol.Synced) {
            // The peer repeats its introduction in answer to that of this server.
            return;
        }
        if (!(message instanceof SupervisorProtocol.CatchUp || message instanceof SupervisorProtocol.Batch)) {
            introduce();
        }
        switch (message) {
            case SupervisorProtocol.Batch batch -> handleEach(unpack(batch), this::handle);
            case SupervisorProtocol.Ensure ensure -> ensure(ensure);
            case SupervisorProtocol.Terminate terminate -> terminate(Self.from(terminate), new Payload(terminate.id()));
            case SupervisorProtocol.CatchUp catchUp -> {
                outbox.flush();
                Self.from(catchUp).reply(true);
            }
            case SupervisorProtocol.ListOwned list -> Self.from(list).reply(records.page(list.after(), list.limit()));
            case SupervisorProtocol.Count count ->
                Self.from(count).reply(records.status(guard.refusal().isEmpty()));
            case SupervisorProtocol.Place place -> place(place);
            case SupervisorProtocol.PlaceOn(String id, Pid server) -> router.placeOn(id, server);
            case SupervisorProtocol.Placed(Entry entry, boolean started) ->
                updates.placed(updates.fromOwner(entry), started);
            case SupervisorProtocol.NotPlaced(String id, ExitReason reason) ->
                pending.refuse(id, paused.retriable(id, reason));
            case SupervisorProtocol.AskAgain(String id) -> router.askAgain(id);
            case SupervisorProtocol.Leave leave -> {
                rebalancer.stop();

                shutdown.begin(Self.from(leave), leave.timeout());
            }
            case SupervisorProtocol.Undrain undrain -> {
                Self.from(undrain).reply(shutdown.undrain(failover::isUnconfirmed));
                capacityChanged();
            }
            case SupervisorProtocol.Members members ->
                Self.from(members)
                        .reply(new SupervisorMembers(
                                peers.with(List.of()),
                                peers.drained(),
                                guard.refusal().isEmpty()));
            case SupervisorProtocol.Move move -> move(move);
            case SupervisorProtocol.Redistribute redistribute ->
                Self.from(redistribute).reply(rebalancer.redistribute(redistribute.dry()));
            case SupervisorProtocol.Adopt adopt ->
                updates.adopt(adopt.with(
                        updates.fromOwner(adopt.former()),
                        adopt.inheritance().map(any -> states.complete(adopt.from(), any))));
            case SupervisorProtocol.Replies replies -> states.receive(replies);
            case SupervisorProtocol.Adopted(Entry now, Token former) -> updates.adopted(now, former);
            case SupervisorProtocol.NotAdopted(String id, Token former, ExitReason reason, boolean tried) ->
                moves.notAdopted(id, former, reason, tried);
            case SupervisorProtocol.RestoredElsewhere(String id, Owner by) -> {
                if (restores.restoredElsewhere(id, by)) {
                    deployCheck.evaluate();
                }
            }
            case SupervisorProtocol.BrokenKind broken -> {
                if (!directory.readiness().isInService()) {
                    restores.suspect(broken);
                }
            }
            case SupervisorProtocol.RetryRestore(String id, NodeName on) -> {
                moves.want(new Payload(id), Optional.of(on), Optional.empty());
                moves.advance();
            }
            case SupervisorProtocol.OfferAgain(String id, long step) -> moves.offerAgain(id, step);
            case SupervisorProtocol.SuspendAgain(String id, long step) -> moves.suspendAgain(id, step);
            case SupervisorProtocol.MoveOverdue(String id, long step) -> moves.overdue(id, step);
            case SupervisorProtocol.Merge merge -> merges.receive(merge);
            case SupervisorProtocol.Merged merged -> merges.confirmed(merged);
            case SupervisorProtocol.Losses(LossLedger.Series series) ->
                directory.outages().losses().merge(series);
            case SupervisorProtocol.Settled(long change) -> rebalancer.settled(change);
            case SupervisorProtocol.Rebalance _ -> rebalancer.step();
            case SupervisorProtocol.Synced(Sync.Leaving(Pid server, boolean isLastResort)) -> {
                peers.leaves(server, isLastResort);
                settleAll();
            }
            case SupervisorProtocol.Synced(Sync.Absences absences) ->
                peers.labels().inherit(absences);
            case SupervisorProtocol.Synced(Sync.KnownScopes known) -> otherScopes.learn(known);
            case SupervisorProtocol.Synced(Sync.Undrained(Pid server)) -> {
                peers.undrained(server);
                capacityChanged();
            }
            case SupervisorProtocol.Synced(Sync.Introduction introduction) -> met(introduction);
            case SupervisorProtocol.Synced(Sync.News update) -> {
                peers.updated(update.server());
                arrivals.updated(update.server().node());
                updates.apply(update);
            }
            case SupervisorProtocol.Synced(Sync.Told told) -> told(told);
            case SupervisorProtocol.Replicate(Token of, Sync.News update) -> updates.replicate(of, update);
            case SupervisorProtocol.Replicated(List<Token> of) -> handleEach(of, updates::replicated);
            case SupervisorProtocol.WaitForQuorum wait -> guard.await(Self.from(wait), wait.budgetNanos());
            case SupervisorProtocol.ReportFailures failures -> guard.hear(failures);
            case SupervisorProtocol.Ping(Pid asker) -> guard.answer(asker);
            case SupervisorProtocol.Pong(Pid there) -> guard.here(there);
            case SupervisorProtocol.Flush _ -> {
                records.flush();
                lostStates.publish();
            }
            case SupervisorProtocol.Tick _ -> tick();
            case SupervisorProtocol.Retry(String id, long version) -> children.retry(id, version);
            case SupervisorProtocol.ExportAgain(Pid pid) -> losers.exportAgain(pid);
            case SupervisorProtocol.ExportOverdue(Pid pid) -> losers.overdue(pid);
            case SupervisorProtocol.Overdue(Pid pid) -> Self.exit(pid, ExitReason.killed());
        }
    }

    /// Each part may run the user's code, so all together may take long.
    private <T> void handleEach(List<T> parts, Consumer<T> handler) {
        for (T part : parts) {
            handler.accept(part);
            catchUpOnTimers();
        }
    }

    private List<SupervisorProtocol> unpack(SupervisorProtocol.Batch batch) {
        try {
            return BatchReader.unpack(batch);
        } catch (WireException e) {
            log.error("{} drops a message for supervisor '{}': {}", node, directory.supervisor(), e.getMessage());
            return List.of();
        }
    }

    Outbox outbox() {
        return outbox;
    }

    void unsent(Outbox.Unsent unsent) {
        switch (unsent.message()) {
            case SupervisorProtocol.Adopt offer -> moves.unsent(unsent.server(), offer);
            case SupervisorProtocol.Replicate request -> records.unsent(request.of(), unsent);
            default ->
                log.error(
                        "{} cannot replicate a change in supervisor '{}': {}",
                        node,
                        directory.supervisor(),
                        unsent.cause().getMessage());
        }
    }

    /// Runs after each message and signal, since any of them may have completed a drain.
    void afterMessage() {
        updates.finish();
        catchUpOnTimers();
        peers.announceBuild();
        shutdown.answerIfDone(guard::seesMajority);
    }

    /// Timers wait in the mailbox, behind a backlog or a batch.
    private void catchUpOnTimers() {
        if (directory.isIntroduced() && guard.isCheckOverdue()) {
            checkQuorum();
        }
        outbox.flushIfOverdue();
    }

    // ---- requests of callers

    private void ensure(SupervisorProtocol.Ensure ensure) {
        From<Ensured> from = Self.from(ensure);
        long deadline = node.host().clock().nanos() + ensure.budgetNanos();
        if (records.get(new Payload(ensure.spec().id())).isPresent()) {
            ensure(ensure.spec(), from, deadline);
        } else {
            arrivals.await(ensure.budgetNanos(), () -> ensure(ensure.spec(), from, deadline));
        }
    }

    private void ensure(ChildSpec spec, From<Ensured> from, long deadlineNanos) {
        Optional<Pid> running = records.running(new Payload(spec.id()));
        Optional<ExitReason> refusal = guard.refusal();
        if (running.isPresent()) {
            from.reply(new Ensured.Runs(running.get(), false));
        } else if (refusal.isPresent()) {
            from.reply(new Ensured.NotStarted(refusal.get()));
        } else {
            // The node may have registered the class of this spec just now.
            peers.announceBuild();
            router.start(spec, from, deadlineNanos);
        }
    }

    private void place(SupervisorProtocol.Place place) {
        if (records.get(new Payload(place.spec().id())).isPresent() || !arrivals.postpones(place)) {
            router.route(specs.received(place.spec(), Owner.of(place.requester())), place.requester(), place.hops());
        }
    }

    private void terminate(From<Terminated> from, Payload key) {
        moves.cancelUnlessExported(key);
        Optional<Entry> known = records.get(key);
        if (guard.refusal().isPresent()) {
            from.reply(Terminated.NO_QUORUM);
        } else if (known.isEmpty()) {
            from.reply(Terminated.NOT_FOUND);
        } else if (!known.get().isLost() && !records.isMine(known.get())) {
            from.reply(Terminated.ELSEWHERE);
        } else if (!known.get().isLost() && moves.isOpen(key)) {
            // Wait for the move. The child may get a newer claim on its target node, which a tombstone written now
            // would not end.
            moves.afterwards(key, () -> terminate(from, key));
        } else {
            children.terminate(known.get(), from);
        }
    }

    private void move(SupervisorProtocol.Move move) {
        From<Moved> from = Self.from(move);
        Payload key = new Payload(move.id());
        // A child whose owner was lost may have a new owner whose update has not arrived yet.
        Optional<Entry> known = records.get(key).filter(entry -> !entry.isLost() || peers.hasOwnerOf(entry));
        if (known.isEmpty()) {
            from.reply(Moved.NOT_FOUND);
        } else if (!records.isMine(known.get())) {
            boolean there =
                    known.get().claim().owner().equals(move.to()) && known.get().serves();
            from.reply(there ? Moved.DONE : Moved.ELSEWHERE);
        } else if (move.to().equals(node.name())) {
            from.reply(Moved.DONE);
        } else if (peers.on(move.to()).isEmpty()) {
            from.reply(Moved.STAYS);
        } else {
            moves.want(key, Optional.of(move.to()), move.timeout());
            moves.advance();
            moves.afterwards(key, () -> from.reply(hasGone(key, move.to()) ? Moved.DONE : Moved.STAYS));
        }
    }

    private boolean hasGone(Payload key, NodeName to) {
        return records.get(key)
                .filter(entry -> entry.claim().owner().equals(to))
                .isPresent();
    }

    // ---- processes of this node

    void initialized(Pid pid) {
        children.initialized(pid);
    }

    void ended(Pid pid, ExitReason reason) {
        losers.ended(pid, reason);
        if (!children.ended(pid, reason)) {
            suspendedStates.ended(pid, reason);
            guard.stopped(pid);
        }
    }

    void suspended(HandOver.Suspended suspended) {
        if (!losers.suspended(suspended)
                && !suspendedStates.exported(suspended)
                && !children.stopForOlderState(suspended)) {
            children.key(suspended.server())
                    .ifPresent(key -> moves.suspended(key, suspended.id(), suspended.outcome()));
        }
    }

    void noticed(WorkerNotice notice) {
        children.noticed(notice);
    }

    /// Checks which children are idle.
    void checkIdle() {
        idle.look();
    }

    /// Handles a child's answer to the request to passivate.
    void answered(Passivation.Answer answer) {
        idle.answered(answer);
        children.key(answer.server()).ifPresent(key -> {
            if (idle.isEnding(answer.server())) {
                children.passivating(key);
            }
            merges.settle(key);
        });
    }

    /// Removes the record of a child that crashed too often, once the record has expired; see [PausedChildren].
    void expired(PausedChildren.Expired expired) {
        paused.record(expired).ifPresent(entry -> {
            if (!records.isMine(entry)) {
                updates.hear(records.withdrawFor(entry));
            } else if (!merges.isWaiting(entry.key())) {
                children.passivated(entry);
            }
        });
    }

    /// Stops all children of this node.
    void stopAll() {
        directory.serverStops(shutdown.standIns());
        shutdown.stopChildren();
        eventLog.close();
    }

    // ---- children that move

    Moves moves() {
        return moves;
    }

    @Override
    public Optional<Entry> mine(Payload key) {
        return records.mine(key);
    }

    @Override
    public Entry handingOver(Entry entry, Optional<Pid> pid, boolean announces) {
        return announces
                ? records.change(entry, ChildState.HANDING_OVER, pid)
                : records.changeLocally(entry, ChildState.HANDING_OVER, pid);
    }

    @Override
    public boolean isHeldByFormer(Entry entry) {
        return adoptions.isHeldByFormer(entry.key());
    }

    @Override
    public boolean isUnconfirmed(Entry entry) {
        return failover.isUnconfirmed(entry);
    }

    @Override
    public Optional<NodeName> elsewhere(ChildSpec spec, Set<NodeName> without) {
        return placer.elsewhere(spec, without);
    }

    @Override
    public Optional<Pid> server(NodeName on) {
        return peers.on(on);
    }

    @Override
    public List<Ref> mergedBy(Pid pid) {
        return merges.mergedBy(pid);
    }

    @Override
    public Optional<Inheritance> inheritance(Entry entry) {
        return children.bequest(entry);
    }

    @Override
    public Optional<CrashSummary> crashes(Entry entry) {
        return directory.outages().symptoms().crashes(entry.id());
    }

    @Override
    public void flushIfChanged(Payload key) {
        if (peers.hasChanged(key)) {
            peers.flush();
        }
    }

    @Override
    public boolean isLeaving() {
        return peers.isLeaving();
    }

    @Override
    public void moved(Entry former, Entry now) {
        Set<Pid> requesters = children.moved(former);
        records.giveUp(former);
        updates.hear(now);
        records.show(former.key());
        requesters.forEach(requester -> router.route(former.spec(), requester, 0));
    }

    @Override
    public void stays(Entry entry, Optional<Pid> pid, Optional<Inheritance> inheritance) {
        if (pid.isPresent()) {
            children.resume(entry, pid.get());
            return;
        }
        inheritance.ifPresent(state -> children.inherit(entry.key(), state));
        if (isLeaving()
                && !(peers.isLastResort() && elsewhere(entry.spec(), Set.of()).isEmpty())) {
            // Another node starts the child once this node is gone.
            records.change(entry, ChildState.PENDING, Optional.empty());
        } else {
            children.launch(entry.key());
        }
    }

    // ---- nodes that join and leave

    private void met(Sync.Introduction introduction) {
        peers.lost(introduction).ifPresent(this::lost);
        arrivals.refresh();
        if (!peers.sharesScope(introduction)) {
            otherScopes.met(introduction);
            directory.readiness().compared(introduction.server().node());
            arrivals.expectNothingFrom(introduction.server().node());
            settleAll();
            return;
        }
        boolean hasChanged = builds.learn(introduction.server(), introduction.build());
        if (!peers.knows(introduction.server())) {
            restores.warn(introduction.server());
        }
        if (peers.met(introduction)) {
            otherScopes.sendKnownScopes(introduction);
            rebalancer.membersChanged();
            guard.met(introduction.server());
            lostStates.met(introduction.server());
            settleAll();
        } else if (hasChanged) {
            capacityChanged();
        }
    }

    private void told(Sync.Told told) {
        peers.told(told.server());
        records.told(told.server());
        fenced.synced(told.server());
        suspendedStates.synced(told);
        guard.here(told.server());
        deployCheck.evaluate();
        directory.readiness().compared(told.server().node());
        if (peers.isInformed()) {
            settleAll();
        }
        arrivals.expectNothingFrom(told.server().node());
    }

    void nodeUp(NodeUp up) {
        peers.nodeUp(up);
        arrivals.refresh();
    }

    void down(Down down) {
        if (arrivals.down(down)) {
            return;
        }
        otherScopes.down(down);
        peers.lost(down).ifPresent(server -> {
            lost(server);
            if (!(down.reason() instanceof ExitReason.NoConnection)) {
                guard.ended(server);
            } else if (!guard.requiresQuorum()) {
                // Needed only without a quorum. With one, this node stops a child before another node takes it
                // over.
                fenced.unreachable(server);
            }
        });
        settleAll();
    }

    private void lost(Pid server) {
        List<Entry> orphans = records.orphan(server);
        orphans.forEach(children::settle);
        failover.countTemporary(orphans);
        log.atLevel(orphans.isEmpty() ? Level.DEBUG : Level.INFO)
                .log(
                        "{}: {} ran {} of supervisor '{}', which the remaining nodes take over{}",
                        node,
                        server.node(),
                        GroupedLog.count(orphans.size(), "child", "children"),
                        directory.supervisor(),
                        guard.requiresQuorum() ? " once a quorum can rule out that it still runs any" : "");
        router.lost(server);
        merges.lost(server);
        states.lost(server);
        records.askAgain();
        moves.lost(server);
        moves.advanceAfterUpdate();
        rebalancer.membersChanged();
        guard.lost(server);
        Set<Owner> owners = new HashSet<>();
        replica.orphans().forEach(orphan -> owners.add(Owner.of(orphan)));
        builds.retain(owner -> peers.has(owner) || owners.contains(owner));
        deployCheck.evaluate();
    }

    private void capacityChanged() {
        rebalancer.membersChanged();
        settleAll();
    }

    private void settleAll() {
        checkQuorum();
        failover.claimOrphans();
        router.askUnasked();
    }

    private void tick() {
        Self.sendAfter(TICK, new SupervisorProtocol.Tick());
        pending.expire(node.host().clock().nanos());
        arrivals.release();
        records.askOverdue();
        restores.tick();
        deployCheck.evaluate();
        checkQuorum();
        guard.tick();
        failover.askAgain();
        router.askOverdue();
        merges.tick().forEach(router::ask);
        idle.tick();
        children.sample();
        names.tick();
        fenced.restartAll();
        failover.claimOrphans();
        eventLog.tick();
        lostStates.listen();
        directory.setLoad(replica.countOwnedBy(node.name()), drainTime);
        lostStates.publish();
        failover.forgetUnclaimed(TOMBSTONE_RETENTION);
        Instant now = node.host().clock().now();
        long expired = HybridClock.stamp(now.minus(TOMBSTONE_RETENTION));
        adoptions.forgetFormerOwners(HybridClock.stamp(now.minus(Failover.UPDATE_DELAY_MAX)));
        replica.forgetTombstones(expired, HybridClock.stamp(now.minus(PASSIVATED_RETENTION)));
    }

    private void checkQuorum() {
        guard.check(quorumChanges::suspendAll, quorumChanges::resumeAll);
    }
}
