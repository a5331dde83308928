package dev.pando.entities.internal;

import static java.util.Objects.requireNonNull;

import dev.pando.Ask;
import dev.pando.InMemoryEntity;
import dev.pando.core.ExitReason;
import dev.pando.entities.internal.Activation.Queued;
import dev.pando.entities.internal.ShardProtocol.Answer;
import dev.pando.entities.internal.ShardProtocol.Failure;
import dev.pando.entities.internal.ShardProtocol.Forgotten;
import dev.pando.entities.internal.ShardProtocol.Invoke;
import dev.pando.entities.internal.ShardProtocol.Mode;
import dev.pando.entities.internal.ShardProtocol.Outcome;
import dev.pando.entities.internal.ShardProtocol.RequestId;
import dev.pando.entities.internal.ShardProtocol.Unavailable;
import dev.pando.entities.internal.ShardProtocol.Value;
import dev.pando.sql.internal.entities.Changes;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.Row;
import dev.pando.sql.internal.entities.Settlement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * Problem.   Two nodes may both believe that they run an entity, a commit may have an unknown outcome, and a hot
 *            entity must not pay one commit for each request.
 * Approach.  A turn loads what it lacks, handles the entity's inbox and then the requests that had queued up, and
 *            commits. Each operation carries the shard's fencing token. The entity reads its inbox itself, and
 *            deletes an item in the commit of its handler, so an item needs neither a lease nor deduplication.
 *            After an unknown outcome the shard takes a new token. That fences the commit if it is still on its way,
 *            and makes every entity of the shard read its row again.
 * Invariant. An answer leaves only after the database has accepted the token, later than the request arrived, and
 *            has committed every change that the answer may depend on.
 */

/// A turn of a user's entity: it runs the handler.
final class Turn extends FencedTurn {

    private static final Logger log = LoggerFactory.getLogger(Turn.class);

    private static final ScopedValue<Turn> CURRENT = ScopedValue.newInstance();

    /// The answers of earlier requests wait for a handler only if it has been faster than this.
    private static final Duration FAST_HANDLER = Duration.ofMillis(5);

    /// The poller would find a timer up to one interval late, so near ones are also set in memory.
    private static final Duration NEAR_TIMER = Duration.ofSeconds(10);

    /// After this time the rest of the inbox waits for the next turn, so that a backlog cannot starve calls.
    private static final Duration INBOX_TIME_SLICE = Duration.ofMillis(500);

    private static final Duration STUCK_THRESHOLD = Duration.ofSeconds(30);

    /// A handler that is running.
    private record Running(Thread thread, Class<?> request, long startNanos) {}

    private final EntityRuntime runtime;
    private final boolean woken;
    private final IdempotentAnswers idempotent;

    private Header header = new Header();
    private @Nullable Handler handler;
    private PendingChanges pending = new PendingChanges();
    private List<String> callers = List.of();

    /// The shard takes it to report it, once.
    private final AtomicReference<@Nullable Running> running = new AtomicReference<>();

    Turn(Home home, Activation activation, Result.Acquired hold, List<Queued> requests, boolean woken) {
        super(home, activation, hold, requests);
        this.runtime = home.runtime();
        this.woken = woken;
        this.idempotent = new IdempotentAnswers(runtime, activation);
    }

    /// Prepares a call that the current thread is about to make. A handler commits the requests before its own first,
    /// because the callee may be waiting for one of their answers.
    ///
    /// @param region of the callee
    /// @return the entities that will wait for the call; as pseudonyms if the call leaves a region
    static List<String> beforeCall(String region) {
        if (!CURRENT.isBound()) {
            return List.of();
        }
        Turn turn = CURRENT.get();
        turn.commit();
        List<String> waiting = new ArrayList<>(turn.callers);
        waiting.add(turn.key.toString());
        if (turn.home.isRegional() && !turn.home.region().equals(region)) {
            waiting.replaceAll(Address::pseudonym);
        }
        return waiting;
    }

    @Override
    void work() {
        ScopedValue.where(CURRENT, this).run(this::handleAll);
    }

    private void handleAll() {
        List<Item> inbox = load();
        try {
            header = Header.read(activation.header);
            handler = new Handler(home, activation, header, () -> pending);
        } catch (IllegalArgumentException | IllegalStateException e) {
            refuseAll(inbox, e);
            return;
        }
        Set<String> blockedSenders = new HashSet<>();
        long sliceEnd = runtime.nanos() + INBOX_TIME_SLICE.toNanos();
        Set<Item.Type> served = EnumSet.noneOf(Item.Type.class);
        for (Item item : inbox) {
            // Each type gets one item, so that slow timers cannot starve messages. An action only starts here.
            if (served.add(item.type()) || item.type() == Item.Type.ACTION || runtime.nanos() - sliceEnd < 0) {
                deliver(item, blockedSenders);
            } else {
                leftItems = true;
            }
        }
        for (Queued request : requests) {
            Answer answer = runtime.nanos() - request.deadlineNanos() > 0
                    ? new Unavailable("it is overloaded", false)
                    : handle(request.invoke());
            pending.afterCommit.add(() -> reply(answer));
        }
        commit();
        if (handler().hasStopped()) {
            passivate();
        }
    }

    private List<Item> load() {
        boolean inMemory = activation.kind.inMemory;
        boolean isLoaded = inMemory ? activation.token >= hold.since() : activation.token == hold.token();
        if (!isLoaded) {
            activation.unload();
        }
        boolean needsRow = !isLoaded && !inMemory;
        List<String> keys = idempotent.keysToLoad(requests);
        List<Item> inbox = List.of();
        if (needsRow || woken || !keys.isEmpty()) {
            var loaded = (Result.Loaded) execute(new Operation.Load(key, hold.token(), needsRow, woken, keys));
            loaded.row().ifPresent(row -> {
                activation.state = row.state();
                activation.header = row.header();
            });
            idempotent.loaded(loaded.answers());
            inbox = loaded.inbox();
        }
        if (!isLoaded) {
            activation.idleNanos = idleNanos();
        }
        activation.token = hold.token();
        // The store withholds the messages behind one that has failed before.
        leftItems = inbox.stream().anyMatch(item -> item.attempts() > 0)
                || inbox.size() >= Operation.Load.ITEMS_MAX
                || inbox.stream().mapToLong(item -> item.payload().length).sum() >= Operation.Load.BYTES_MAX;
        return inbox;
    }

    /// Fails all work of an entity whose id or row this build cannot read.
    private void refuseAll(List<Item> inbox, RuntimeException cause) {
        inbox.forEach(item -> pending.settled.add(home.failed(key, item, cause)));
        var failure = new Failure(false, key + " cannot start: " + cause.getMessage(), "");
        requests.forEach(_ -> pending.afterCommit.add(() -> reply(failure)));
        commit();
        activation.unload();
    }

    private void deliver(Item item, Set<String> blockedSenders) {
        boolean isSkipped = switch (item.type()) {
            case MESSAGE -> blockedSenders.contains(item.name());
            case TIMER -> handler().hasChangedTimer(item.name());
            case ACTION -> {
                pending.settled.add(ActionRunner.claim(item, runtime.now()));
                pending.afterCommit.add(() -> ActionRunner.start(home, key, item));
                yield true;
            }
        };
        if (isSkipped) {
            return;
        }
        try {
            Object message = Payloads.read(runtime.node(), item.payload());
            activation.kind.requireHandles(message);
            var _ = run(message, false);
            pending.settled.add(new Settlement.Done(item.number()));
        } catch (Exception | Error e) {
            checkNotAborted();
            pending.settled.add(home.failed(key, item, e));
            if (item.type() == Item.Type.MESSAGE) {
                blockedSenders.add(item.name());
            }
        }
    }

    private Answer handle(Invoke invoke) {
        RequestId id = invoke.id();
        long lowestAccepted = header.lowestAccepted(id.caller());
        if (id.number() < lowestAccepted) {
            return new Forgotten(lowestAccepted);
        }
        callers = invoke.callers();
        Outcome outcome = Value.NONE;
        for (int i = 0; i < invoke.requests().size(); i++) {
            Outcome earlier = header.outcome(id.caller(), id.number() + i);
            outcome = earlier != null
                    ? earlier
                    : handleOnce(invoke, id.number() + i, invoke.requests().get(i));
        }
        return outcome;
    }

    /// Records the outcome unless a second run would be harmless. That is so for a call that has changed nothing, if
    /// no earlier attempt can still arrive.
    private Outcome handleOnce(Invoke invoke, long number, byte[] payload) {
        boolean isOneWay = invoke.mode() == Mode.ONE_WAY;
        boolean changed = false;
        boolean mayBeStale = false;
        Outcome outcome = idempotent.find(invoke, handler().entity());
        if (invoke.mode() == Mode.DELETE) {
            outcome = new Value(runtime.node().encode(handler().delete()));
            changed = true;
        } else if (outcome == null) {
            String name = "a request";
            try {
                Object request = Payloads.read(runtime.node(), payload);
                name = request.getClass().getSimpleName();
                mayBeStale = request instanceof Ask<?, ?> ask && ask.allowsStaleAnswer();
                Handler.Handled handled = run(request, !isOneWay);
                changed = handled.changed();
                outcome = handled.answer();
                idempotent.add(invoke, handled.answer(), pending);
            } catch (Exception | Error e) {
                checkNotAborted();
                outcome = failure(name, e, isOneWay);
            }
        }
        boolean mustStore = changed || invoke.id().inDoubt();
        boolean mayHaveChangedInPlace = activation.kind.inMemory && handler().storedState() != null;
        if (mustStore || isOneWay || mayHaveChangedInPlace) {
            header.record(invoke.id(), number, outcome, runtime.now());
            pending.headerChanged = true;
        }
        pending.rowChanged |= mustStore;
        pending.needsCurrentState |= !mayBeStale;
        return outcome;
    }

    private Outcome failure(String request, Throwable thrown, boolean isOneWay) {
        Object entity = handler().entity();
        if (isOneWay) {
            log.error("{} has failed to handle the one-way request {}, which is dropped", entity, request, thrown);
            return Value.NONE;
        }
        return new Failure(
                false,
                entity + " has failed to handle " + request + ": " + StoredText.error(thrown.toString())
                        + ". Nothing has changed; correct the request or the handler",
                ExitReason.Crash.of(thrown).stack());
    }

    private Handler.Handled run(Object request, boolean isCall) throws Exception {
        Set<Class<?>> fast = runtime.fastRequests();
        boolean wasFast = fast.contains(request.getClass());
        if (!wasFast) {
            commit();
        }
        long start = runtime.nanos();
        running.set(new Running(Thread.currentThread(), request.getClass(), start));
        try {
            Handler.Handled handled = handler().run(request, isCall);
            // The handler may have caught the failure of the commit before its call.
            checkNotAborted();
            return handled;
        } finally {
            running.set(null);
            boolean isFast = runtime.nanos() - start < FAST_HANDLER.toNanos();
            if (isFast != wasFast) {
                var _ = isFast ? fast.add(request.getClass()) : fast.remove(request.getClass());
            }
        }
    }

    @Override
    void reportIfStuck() {
        Running current = running.get();
        if (current != null
                && runtime.nanos() - current.startNanos() > STUCK_THRESHOLD.toNanos()
                && running.compareAndSet(current, null)) {
            var stack = new Exception("the stack of the handler");
            stack.setStackTrace(current.thread().getStackTrace());
            log.warn(
                    "{} has been handling {} for over {} s, and its other requests wait. Move slow work to an action",
                    key,
                    current.request().getSimpleName(),
                    STUCK_THRESHOLD.toSeconds(),
                    stack);
        }
    }

    /// Makes everything so far durable, and then runs what waits for that.
    private void commit() {
        checkNotAborted();
        PendingChanges changes = pending;
        pending = new PendingChanges();
        boolean isDurable = !activation.kind.inMemory;
        Object state = handler == null ? activation.state : handler.storedState();
        byte[] headerBytes = changes.rowChanged || changes.headerChanged ? header.write() : activation.header;
        Optional<Row> row =
                isDurable && changes.rowChanged ? Optional.of(new Row((byte[]) state, headerBytes)) : Optional.empty();
        List<Changes.Answer> answers = isDurable ? changes.answers : List.of();
        if (row.isPresent() || changes.hasEffects() || !answers.isEmpty()) {
            var _ = execute(new Operation.Commit(key, hold.token(), changes.toChanges(row, answers)));
        } else if (isDurable && changes.needsCurrentState && !isVerified()) {
            var _ = execute(new Operation.Check(key.shard(), hold.token()));
        }
        activation.state = state;
        activation.header = headerBytes;
        activation.idleNanos = idleNanos();
        idempotent.committed(changes.answers);
        wakeReceivers(changes);
        changes.afterCommit.forEach(Runnable::run);
    }

    private void wakeReceivers(PendingChanges changes) {
        if (!changes.messages.isEmpty()) {
            changes.messages.stream().map(Changes.Message::receiver).distinct().forEach(home.shards()::wake);
        }
        leftItems |= !changes.actions.isEmpty();
        for (Optional<Changes.Timer> timer : changes.timers.values()) {
            timer.map(set -> Duration.between(runtime.now(), set.due()))
                    .filter(delay -> delay.compareTo(NEAR_TIMER) < 0)
                    .ifPresent(delay -> home.shards().wakeAfter(delay, key));
        }
    }

    private long idleNanos() {
        Duration standard = runtime.settings().idleTimeout;
        if (activation.state != null && handler != null && handler.entity() instanceof InMemoryEntity<?, ?> entity) {
            return entity.idleTimeout()
                    .map(timeout -> Settings.positive("idleTimeout", timeout).toNanos())
                    .orElse(0L);
        }
        return standard.toNanos();
    }

    /// An in-memory entity keeps its header for a while, so that a retry of its last request does not revive it.
    private void passivate() {
        if (activation.kind.inMemory) {
            activation.state = null;
            activation.idleNanos = idleNanos();
        } else {
            activation.unload();
        }
    }

    private Handler handler() {
        return requireNonNull(handler);
    }
}
