package dev.pando.core;

import dev.pando.core.StateNotStored.Outcome;
import dev.pando.core.StateStore.Opening;
import dev.pando.core.wire.Payload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores the state of one [DurableServer] before its answers leave.
///
/// Only the server's own process uses it.
final class DurableState<S> {

    private static final Logger log = LoggerFactory.getLogger(GenServer.class);

    /// How long the server waits before it tries again to store a change.
    private static final Duration RETRY = Duration.ofMillis(200);

    /// How long callers may ask again for answers that a former process has given: those do not say so
    /// themselves.
    private static final Duration INHERITED = Duration.ofMinutes(1);

    /// The changes by casts have waited for as long as they may.
    record Due() {}

    /// An answer through a [From] that waits until the change is stored.
    private record Held<R>(From<R> from, R value) {
        void send(Node node) {
            node.calls().reply(from, value);
        }
    }

    private final DurableServer<?, S> server;
    private final LocalProcess self;
    private final Durability durability;
    private final StateStore store;
    private final Token token;
    private final ReplyCache answers;
    private final StateCodec<S> codec;
    private final PendingCommit commit;
    private final List<StateStore.Effect> effects = new ArrayList<>(0);
    private Optional<byte[]> stored;
    private @Nullable S state;

    /// Whether the state has changed since it was stored.
    private boolean changed;

    /// Whether a [Due] is on its way.
    private boolean due;

    /// Whether answers leave at once, because nothing is stored any more.
    private boolean over;

    private final List<Held<?>> held = new ArrayList<>(0);

    /// Requests with an id that are answered later, by the addresses of their answers.
    private final Map<Ref, Request.Repeatable> open = new LinkedHashMap<>(2);

    // What the next change has to store besides the state.
    private final Map<Ref, StoredAnswer> given = new LinkedHashMap<>(2);
    private final List<String> forgotten = new ArrayList<>(0);

    /// What the store has not confirmed yet.
    private StateStore.@Nullable Change unconfirmed;

    private DurableState(
            DurableServer<?, S> server, LocalProcess self, Durability durability, StateStore store, Opened opened) {
        this.server = server;
        this.self = self;
        this.durability = durability;
        this.store = store;
        this.token = opened.token();
        this.codec = new StateCodec<>(server, self.node);
        this.commit = new PendingCommit(store);
        this.answers = new ReplyCache(durability.answersMax());
        this.stored = opened.content().state();
        opened.content().answers().forEach(this::recall);
    }

    private record Opened(Token token, Opening.Opened content) {}

    // ---- the start

    /// Claims the server's name, if it has one, and reads what is stored.
    static <S> DurableState<S> open(DurableServer<?, S> server, LocalProcess self) throws Exception {
        if (server instanceof Handoff<?, ?>) {
            throw new IllegalArgumentException(
                    server.getClass().getName() + " is a DurableServer and a Handoff: remove Handoff, since its state"
                            + " is read again wherever it starts");
        }
        Durability durability = server.durability();
        StateStore store = self.node.resources().get(StateStore.class);
        return new DurableState<>(server, self, durability, store, read(durability, store, self));
    }

    /// Without a name the last one to start gets the state, however far the clocks of two nodes are apart.
    private static Opened read(Durability durability, StateStore store, LocalProcess self) {
        Optional<Token> claimed = durability.name().map(name -> claim(name, self));
        Token token = claimed.orElseGet(self.node::nextToken);
        try {
            while (true) {
                switch (store.open(durability.key(), token, durability.timeout())) {
                    case Opening.Opened content -> {
                        return new Opened(token, content);
                    }
                    case Opening.Refused(Token highest)
                    when claimed.isPresent() ->
                        throw failure(durability, Outcome.REPLACED, token + " was followed by " + highest);
                    case Opening.Refused(Token highest) -> token = self.node.nextTokenAfter(highest.stamp());
                }
            }
        } catch (StateStoreException e) {
            self.check();
            throw failure(durability, Outcome.NOT_HANDLED, detail(e));
        }
    }

    private static Token claim(Via name, LocalProcess self) {
        return switch (name.registry().register(name.key(), self.pid)) {
            case Registration.Registered(Token token) -> token;
            case Registration.Taken(Pid holder) when holder.equals(self.pid) -> self.token(name);
            case Registration.Taken _ -> throw new ExitException(ExitReason.normal());
        };
    }

    private void recall(byte[] content) {
        StoredAnswer answer = (StoredAnswer) self.node.decode(content);
        var request = new Request.Repeatable(answer.request(), self.node.deadline(INHERITED));
        if (answer.answer().isPresent()) {
            answers.put(request, answer.answer().get().value());
        } else {
            answers.leftOpen(request);
            answer.address().ifPresent(address -> open.put(address, request));
        }
    }

    /// Makes the state with which the server begins.
    S begin() throws Exception {
        S first;
        if (stored.isPresent()) {
            first = server.restore(codec.read(stored.get()));
        } else {
            // A state that cannot be stored fails here, and one that is changed in place at its first change.
            first = codec.copy(server.init());
        }
        stored = Optional.empty();
        state = first;
        settle(first, null, false);
        return first;
    }

    // ---- answers

    ReplyCache answers() {
        return answers;
    }

    /// Notes the answer to a request with an id, which is stored with the next change.
    void remember(Request.Repeatable request, Object answer) {
        answers.put(request, answer).map(Ref::toString).ifPresent(forgotten::add);
        given.put(request.id(), new StoredAnswer(request.id(), Optional.of(new Payload(answer)), Optional.empty()));
    }

    /// Notes that a request with an id is handled, and answered later.
    void leaveOpen(Request request, Request.Repeatable repeatable) {
        if (!given.containsKey(repeatable.id())) {
            answers.leftOpen(repeatable).map(Ref::toString).ifPresent(forgotten::add);
            Ref address = request.ref();
            given.put(
                    repeatable.id(), new StoredAnswer(repeatable.id(), Optional.empty(), Optional.ofNullable(address)));
            if (address != null) {
                open.put(address, repeatable);
            }
        }
    }

    /// Keeps an answer that a callback gives through a [From] until the change is stored; `false` if it can
    /// leave.
    <R> boolean holds(From<R> from, R value) {
        if (over) {
            return false;
        }
        held.add(new Held<>(from, value));
        Request current = self.current();
        Request.Repeatable request =
                current != null && from.ref().equals(current.ref()) ? current.repeatable() : open.remove(from.ref());
        if (request != null) {
            remember(request, value);
        }
        return true;
    }

    // ---- changes

    Optional<PendingCommit> pendingCommit() {
        return over ? Optional.empty() : Optional.of(commit);
    }

    /// Stores what a callback has changed, if its answer waits for that or the time for casts is up.
    ///
    /// @param request the call at hand
    /// @param answers whether the callback has answered it
    @SuppressWarnings("ReferenceEquality") // a state is immutable, and comparing two may take long
    void settle(S next, @Nullable Request request, boolean answers) {
        S former = state;
        boolean changedBefore = changed;
        changed |= effects.addAll(commit.drain()) | next != former;
        state = next;
        boolean waitsFor = answers || !held.isEmpty() || !given.isEmpty();
        if (given.isEmpty() && !changed) {
            release();
        } else if (waitsFor || durability.castsWithin().isZero()) {
            try {
                write(request);
            } catch (RuntimeException e) {
                if (unconfirmed == null) {
                    // What was changed before this callback can still be stored.
                    state = former;
                    changed = changedBefore;
                }
                throw e;
            }
            release();
        } else if (!due) {
            due = true;
            ProcessTimer.own(self, durability.castsWithin(), new Due());
        }
    }

    void due() {
        due = false;
        if (changed) {
            write(null);
        }
    }

    private void release() {
        if (!held.isEmpty()) {
            List<Held<?>> ready = List.copyOf(held);
            held.clear();
            ready.forEach(answer -> answer.send(self.node));
        }
    }

    /// Returns when the change is stored. While the store is away, callers are told so.
    private void write(@Nullable Request request) {
        StateStore.Change change = change();
        unconfirmed = change;
        boolean told = request == null;
        while (!tryToWrite(change, request, told)) {
            told = true;
        }
        unconfirmed = null;
        changed = false;
        effects.clear();
        given.clear();
        forgotten.clear();
    }

    private boolean tryToWrite(StateStore.Change change, @Nullable Request request, boolean told) {
        try {
            if (store.write(durability.key(), token, change, List.copyOf(effects), durability.timeout())) {
                return true;
            }
        } catch (StateStoreException e) {
            self.check();
            if (!e.isTemporary()) {
                unconfirmed = null;
                throw failure(durability, Outcome.REFUSED, detail(e));
            }
            if (request != null && !told) {
                self.node.calls().fail(request, why(durability, Outcome.NOT_CONFIRMED, detail(e)));
            }
            refuseCalls(why(durability, Outcome.NOT_HANDLED, detail(e)));
            return false;
        }
        unconfirmed = null;
        changed = false;
        over = true;
        throw failure(durability, Outcome.REPLACED, "");
    }

    private StateStore.Change change() {
        List<StateStore.Answer> content = given.values().stream()
                .map(answer -> new StateStore.Answer(answer.request().toString(), self.node.encode(answer)))
                .toList();
        return new StateStore.Change(codec.write(Objects.requireNonNull(state)), content, List.copyOf(forgotten));
    }

    /// Fails the calls that wait, until it is time to try again. Casts and signals stay in the mailbox.
    ///
    /// @throws ExitException when the server is told to stop
    private void refuseCalls(ExitReason reason) {
        long until = self.node.deadline(RETRY);
        for (Object item = self.takeUntil(this::isUrgent, until);
                item != null;
                item = self.takeUntil(this::isUrgent, until)) {
            switch (item) {
                case Request waiting -> self.node.calls().fail(waiting, reason);
                case StopRequest(ExitReason told) -> throw new ExitException(told);
                case Exit(Pid _, ExitReason told) -> throw new ExitException(told);
                default -> throw new IllegalStateException(item + " is not urgent");
            }
        }
    }

    private boolean isUrgent(Object item) {
        return item instanceof Request
                || item instanceof StopRequest
                || (item instanceof Exit(Pid from, ExitReason _) && self.isParent(from));
    }

    // ---- the end

    /// Stores what is not stored yet. What a failed callback has answered is dropped.
    void end() {
        if (over) {
            return;
        }
        over = true;
        if (unconfirmed == null) {
            held.clear();
            given.clear();
            forgotten.clear();
        }
        if (unconfirmed != null || changed) {
            writeLast();
        }
    }

    private void writeLast() {
        boolean written = false;
        try {
            self.clearExitRequest();
            StateStore.Change last = unconfirmed == null ? change() : unconfirmed;
            written = store.write(durability.key(), token, last, List.copyOf(effects), durability.timeout());
        } catch (RuntimeException e) {
            log.debug("{} could not store its last changes", self, e);
        }
        if (written) {
            release();
        } else {
            log.warn("{} has ended, and its last changes to '{}' are lost", self, durability.key());
        }
    }

    private static ExitException failure(Durability durability, Outcome outcome, String detail) {
        return new ExitException(why(durability, outcome, detail));
    }

    private static ExitReason why(Durability durability, Outcome outcome, String detail) {
        return new StateNotStored(durability.key(), outcome, detail).reason();
    }

    private static String detail(StateStoreException e) {
        return Objects.requireNonNullElse(e.getMessage(), "");
    }
}
