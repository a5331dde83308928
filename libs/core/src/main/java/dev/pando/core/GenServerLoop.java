package dev.pando.core;

import static java.util.Objects.requireNonNull;

import dev.pando.core.wire.Payload;
import dev.pando.core.wire.WireException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a [GenServer] as the body of a process.
final class GenServerLoop<M, S> implements Loop {

    private static final Logger log = LoggerFactory.getLogger(GenServer.class);

    private final GenServer<M, S> server;
    private final Class<M> protocol;
    private final LocalProcess self;
    private final @Nullable Handoff<S, Object> handoff;
    private @Nullable S state;
    private @Nullable Answers answers;
    private @Nullable DurableState<S> durable;
    private @Nullable Suspension suspension;

    /// The id of the current request. It stays set if that request ends the server.
    private @Nullable Ref currentId;

    /// The reason that the caller of that request gets instead of the server's exit reason.
    private @Nullable ExitReason currentFailure;

    @SuppressWarnings("unchecked") // whether the types fit is seen when the state is
    GenServerLoop(GenServer<M, S> server, Class<M> protocol, LocalProcess self) {
        this.server = server;
        this.protocol = protocol;
        this.self = self;
        this.handoff = server instanceof Handoff<?, ?> able ? (Handoff<S, Object>) able : null;
    }

    @Override
    public void begin() throws Exception {
        if (server instanceof DurableServer<M, S> lasting) {
            state = begin(lasting);
            self.ready();
            return;
        }
        Object inherited = handoff == null ? null : self.mailbox.poll(Inheritance.class::isInstance);
        state = inherited instanceof Inheritance.Of(Exported exported) ? restore(exported) : server.init();
        if (inherited instanceof Inheritance.Lost(ExitReason reason)) {
            handle(new StateLost(reason));
        }
        self.ready();
    }

    private S begin(DurableServer<M, S> lasting) throws Exception {
        if (handoff != null) {
            throw new IllegalArgumentException(
                    server.getClass().getName() + " is a DurableServer and a Handoff: remove Handoff, since its state"
                            + " is read again wherever it starts");
        }
        Durability durability = lasting.durability();
        StoreSession.Opened opened =
                StoreSession.open(durability, self.node.resources().get(StateStore.class), self);
        DurableState<S> made = new DurableState<>(lasting, self, durability, opened.session());
        durable = made;
        answers = made.answers();
        return made.begin(opened.content());
    }

    @Override
    @SuppressWarnings("NullAway") // a state may be null, as in the type of the server
    public void handle(Object item) throws Exception {
        if (suspension != null) {
            suspended(suspension, item);
            return;
        }
        S before = state;
        Step.Stop<S> stop;
        try {
            stop = step(item, before);
        } catch (Throwable thrown) {
            if (self.exitRequest().isEmpty()) {
                end(false);
                terminate(Node.reasonOf(thrown), before);
            }
            throw thrown;
        } finally {
            self.handling(null);
        }
        if (stop == null) {
            currentId = null;
        } else if (item instanceof Passivation.Order) {
            retire(stop.state());
        } else {
            stop(stop, item);
        }
    }

    /// Handles one item, and sets the state that follows.
    ///
    /// @return how the server ends; `null` when it goes on
    private Step.@Nullable Stop<S> step(Object item, S before) throws Exception {
        return switch (item) {
            case Request request -> call(request, before);
            case Exit(Pid from, ExitReason reason) when self.isParent(from) -> stopping(reason, before);
            case StopRequest(ExitReason reason) -> stopping(reason, before);
            case HandOver.Order order -> {
                state = ordered(order, before);
                yield null;
            }
            case Passivation.Order order -> passivate(order, before);
            case TimerMessage(Object message) -> step(message, before);
            case DurableState.Due _
            when durable != null -> {
                durable.due();
                yield null;
            }
            case OpenCall.Answered(OpenCall call, Object answer)
            when durable != null -> {
                durable.hold(call, answer);
                durable.settle(before, null, false);
                yield null;
            }
            // This counts as part of `init`, so it must not cancel an `idleAfter` that `init` has set.
            case StateLost lost -> answered(server.handleInfo(lost, before), null);
            case Signal signal -> {
                self.callbackBegins();
                yield answered(server.handleInfo(signal, before), null);
            }
            default -> message(item, before);
        };
    }

    private static <S> Step.Stop<S> stopping(ExitReason reason, S last) {
        return new Step.Stop<>(reason, last, Optional.empty());
    }

    private Step.@Nullable Stop<S> call(Request request, S before) throws Exception {
        if (request.isOver(self.node.host().clock())) {
            return null;
        }
        if (request.message() instanceof StateRequest) {
            self.node.calls().reply(request, Objects.requireNonNullElse(before, "null"));
            return null;
        }
        if (request.message() instanceof ConfirmedCast cast) {
            Object message = cast.message().value();
            return admits(request, message, !(message instanceof Call<?>))
                    ? answered(cast.confirming(handleRequest(message, before)), request)
                    : null;
        }
        return admits(request, request.message(), true)
                ? answered(handleRequest(request.message(), before), request)
                : null;
    }

    /// Runs the handler. A call that fails inside the handler ends the server with that call's reason. The
    /// request's caller would mistake a `Timeout`, say, for its own and run the handler again. So a caller that
    /// retries gets a `Crash` instead.
    private Step<S> handleRequest(Object message, S before) throws Exception {
        try {
            return server.handle(accepted(message), before);
        } catch (ExitException e) {
            if (currentId != null && self.exitRequest().isEmpty() && invitesRetry(e.reason())) {
                currentFailure = ExitReason.Crash.of(e);
            }
            throw e;
        }
    }

    private static boolean invitesRetry(ExitReason reason) {
        return switch (reason) {
            case ExitReason.Timeout _,
                    ExitReason.NoProcess _,
                    ExitReason.NoConnection _,
                    ExitReason.NoQuorum _,
                    ExitReason.Overloaded _,
                    ExitReason.NameConflict _,
                    ExitReason.Moved _ -> true;
            default -> StateNotStored.in(reason).isPresent();
        };
    }

    /// Whether the handler should run for a request. If not, the request has been answered or refused.
    private boolean admits(Request request, Object message, boolean isOfItsKind) {
        if (!isOfItsKind || !protocol.isInstance(message)) {
            self.node.calls().fail(request, notAccepted(message));
            return false;
        }
        if (answers != null && !answers.admits(request)) {
            return false;
        }
        currentId = request.id();
        self.handling(request);
        self.callbackBegins();
        return true;
    }

    private Answers answers() {
        Answers made = answers == null ? Answers.inMemory(self) : answers;
        answers = made;
        return made;
    }

    private Step.@Nullable Stop<S> message(Object message, S before) throws Exception {
        if (!protocol.isInstance(message) || message instanceof Call<?>) {
            if (self.node.mayLogDropped()) {
                log.warn("{} dropped a message: {}", self, notAccepted(message).describe());
            }
            return null;
        }
        self.callbackBegins();
        return answered(server.handle(accepted(message), before), null);
    }

    /// Casts a message that [#protocol] has accepted.
    @SuppressWarnings("unchecked")
    private M accepted(Object message) {
        return (M) message;
    }

    /// Applies a step, and sends its answer if it has one. The answer of a stop is checked here, but sent after
    /// `terminate`.
    ///
    /// Only a stop escapes this method, so the JVM need not allocate the other steps.
    private Step.@Nullable Stop<S> answered(Step<S> step, @Nullable Request request) {
        return switch (step) {
            case Step.Reply<S> reply -> {
                Request answered = answerable(reply, request);
                decide(answered, reply.value());
                settle(reply.state(), answered, true);
                send(answered, reply.value());
                state = reply.state();
                yield null;
            }
            case Step.Stop<S> stop -> {
                if (stop.reply().isPresent()) {
                    decide(
                            answerable(stop.reply().get(), request),
                            stop.reply().get().value());
                } else if (request != null) {
                    // A retry must not make the change again.
                    leaveOpen(request);
                }
                settle(stop.state(), request, true);
                yield stop;
            }
            case Step.NoReply<S>(S next) -> {
                if (request != null && leaveOpen(request) == null) {
                    self.node.calls().keep(self, request);
                }
                settle(next, request, false);
                state = next;
                yield null;
            }
        };
    }

    /// Whether the answer to a request goes by way of [Answers]. Most go straight to their callers.
    private boolean isTracked(Request request) {
        return request.repeatable() != null || durable != null;
    }

    private void decide(Request request, Object answer) {
        if (isTracked(request)) {
            answers().decide(request, answer);
        }
    }

    private void send(Request request, Object answer) {
        if (isTracked(request)) {
            answers().send(request, answer);
        } else {
            self.node.calls().reply(request, answer);
        }
    }

    /// Leaves the current request open; null if its answer can go straight to the caller.
    @Nullable
    OpenCall leaveOpen(Request request) {
        return isTracked(request) ? answers().open(request) : null;
    }

    /// Stores the state of a durable server before its answer is sent.
    private void settle(S next, @Nullable Request request, boolean answering) {
        if (durable != null) {
            durable.settle(next, request, answering);
        }
    }

    /// Whether an answer through a [From] waits until the change is stored.
    <R> boolean holds(From<R> from, R value) {
        if (durable != null) {
            durable.hold(from, value);
        }
        return durable != null;
    }

    Optional<PendingCommit> pendingCommit() {
        return durable == null ? Optional.empty() : durable.pendingCommit();
    }

    /// Stores the last changes of a durable server.
    ///
    /// @param orderly whether no callback has failed
    void end(boolean orderly) {
        if (durable != null) {
            durable.end(orderly);
        }
    }

    /// The reason that the caller of an unanswered request gets after the server has ended.
    ///
    /// As in OTP, that is the server's exit reason. But a request with an id must not fail because of another
    /// request, so its caller gets a reason that allows a retry.
    ExitReason unanswered(Request request, ExitReason end) {
        Ref id = request.id();
        if (id != null && id.equals(currentId)) {
            return Objects.requireNonNullElse(currentFailure, end);
        }
        if (id == null || end instanceof ExitReason.Moved) {
            return end;
        }
        if (durable != null && durable.isStored(request)) {
            return durable.unanswered(end);
        }
        // If a durable server answered a request without storing it, the request changed nothing.
        ReplyCache.Entry entry = answers == null ? null : answers.entry(id);
        boolean mayHaveEffects = entry != null && (durable == null || entry.isOpen());
        return mayHaveEffects ? end : new ExitReason.NoProcess(self.pid.toString());
    }

    @SuppressWarnings("ReferenceEquality") // an equal request may be waiting behind this one
    private Request answerable(Step.Reply<S> reply, @Nullable Request request) {
        if (request == null || reply.request() != request.message()) {
            throw new IllegalStateException(
                    "reply to " + reply.request().getClass().getName()
                            + ", which is not the call being handled; keep Self.from(request) to answer later");
        }
        return request;
    }

    /// Ends the server. As in OTP, its answer is sent after `terminate`, even if that fails.
    private void stop(Step.Stop<S> stop, Object item) throws Exception {
        Optional<Step.Reply<S>> reply = stop.reply();
        try {
            terminate(stop.reason(), stop.state());
        } finally {
            if (reply.isPresent() && item instanceof Request request) {
                send(request, reply.get().value());
            }
        }
        throw new ExitException(stop.reason());
    }

    private ExitReason.NotAccepted notAccepted(Object message) {
        return ExitReason.NotAccepted.of(server.getClass(), message.getClass());
    }

    // ---- ending because there is nothing to do

    private Step.@Nullable Stop<S> passivate(Passivation.Order order, S last) {
        boolean ends = self.mailbox.takenCount() == order.handled() + 1
                && !self.awaitsSomething()
                && (answers == null || !(durable != null ? answers.areOwed() : answers.areNeeded()));
        self.node.send(order.asking(), new Passivation.Answer(self.pid, ends));
        return ends ? stopping(ExitReason.normal(), last) : null;
    }

    /// Ends the server with `Normal`, even if its `terminate` fails. Otherwise the calls that arrived meanwhile
    /// would fail with the crash, although they are safe to retry.
    private void retire(S state) throws Exception {
        try {
            terminate(ExitReason.normal(), state);
        } catch (Exception | Error e) {
            if (self.exitRequest().isPresent()) {
                throw e;
            }
            log.error("{} was passivated, and its terminate has failed", self, e);
        }
        throw ExitException.told(ExitReason.normal());
    }

    // ---- going on as another process

    /// The messages that arrived since the state was exported, and the successor that will get them.
    private static final class Suspension {
        final Ref id;
        final ReleasedNames names;
        final List<Object> waiting = new ArrayList<>();

        @Nullable
        Pid successor;

        Suspension(Ref id, ReleasedNames names) {
            this.names = names;
            this.id = id;
        }
    }

    private S restore(Exported exported) throws Exception {
        answers().restore(exported.answers());
        return requireNonNull(handoff).restore(exported.state().value(), exported.version());
    }

    private S ordered(HandOver.Order order, S state) {
        return switch (order) {
            case HandOver.Order.Suspend(Ref id, Pid asking) -> {
                HandOver.Suspended answer = new HandOver.Suspended(self.pid, id, export(state));
                if (answer.outcome() instanceof HandOver.Outcome.Taken) {
                    ReleasedNames names = new ReleasedNames(self);
                    names.release();
                    suspension = new Suspension(id, names);
                }
                self.node.send(asking, answer);
                yield state;
            }
            case HandOver.Order.Merge(Exported other) -> merged(other, state);
            case HandOver.Order.Resume _, HandOver.Order.Release _ -> state;
        };
    }

    private HandOver.Outcome export(S state) {
        if (handoff == null) {
            return new HandOver.Outcome.Refused(ExitReason.NotAccepted.of(server.getClass(), Handoff.class));
        }
        if (self.hasOpen() || (answers != null && answers.areOwed())) {
            return new HandOver.Outcome.Refused(new ExitReason.Overloaded(self + " has calls open", 0));
        }
        try {
            List<Exported.Answered> given = answers == null ? List.of() : answers.export();
            return new HandOver.Outcome.Taken(
                    new Exported(new Payload(handoff.export(state)), handoff.version(), given));
        } catch (Exception | Error e) {
            // The supervisor that asked for the state logs the consequence.
            log.debug("{} could not export its state", self, e);
            return new HandOver.Outcome.Refused(Node.reasonOf(e));
        }
    }

    private S merged(Exported other, S state) {
        if (handoff == null) {
            return state;
        }
        try {
            S merged = handoff.merge(state, other.state().value(), other.version());
            answers().restore(other.answers());
            return merged;
        } catch (Exception | Error e) {
            log.error("{} could not merge the state of another copy of it, which is lost", self, e);
            return state;
        }
    }

    @SuppressWarnings("NullAway") // as in `handle`
    private void suspended(Suspension since, Object item) throws Exception {
        switch (item) {
            case Request request
            when request.message() instanceof StateRequest && since.successor == null -> call(request, state);
            case HandOver.Order.Resume(Ref id) when since.successor == null && since.id.equals(id) -> resume(since);
            case HandOver.Order.Release(Ref id, Pid successor)
            when since.successor == null && since.id.equals(id) -> release(since, successor);
            case HandOver.Order.Resume _, HandOver.Order.Release _ -> {}
            case Passivation.Order(int _, Pid asking) ->
                self.node.send(asking, new Passivation.Answer(self.pid, false));
            case Exit(Pid from, ExitReason reason) when self.isParent(from) -> stopped(since, reason);
            case StopRequest(ExitReason reason) -> stopped(since, reason);
            default -> {
                if (since.successor != null) {
                    passOn(since.successor, item);
                } else {
                    self.callbackBegins();
                    since.waiting.add(item);
                    if (item instanceof Request request) {
                        self.node.calls().keep(self, request);
                    }
                }
            }
        }
    }

    private void resume(Suspension since) throws Exception {
        since.names.reclaim();
        suspension = null;
        for (Object item : since.waiting) {
            handle(item);
        }
    }

    @SuppressWarnings("NullAway") // as in `handle`
    private void release(Suspension since, Pid successor) {
        since.successor = successor;
        try {
            server.terminate(new ExitReason.Moved(successor), state);
        } catch (Exception | Error e) {
            log.error(
                    "{} has moved to {}, but its terminate has failed on the old node",
                    self,
                    successor,
                    e);
        }
        state = null;
        answers = null;
        since.waiting.forEach(item -> passOn(successor, item));
        since.waiting.clear();
        self.cancelOwnTimers();
        ProcessTimer.own(self, HandOver.REDIRECT_PERIOD, new StopRequest(new ExitReason.Moved(successor)));
    }

    private void passOn(Pid successor, Object item) {
        switch (item) {
            case Request request -> self.node.calls().fail(request, new ExitReason.Moved(successor));
            case Signal _, HandOver.Order _, TimerMessage _ -> {}
            default -> {
                try {
                    self.node.send(successor, item);
                } catch (WireException e) {
                    log.warn(
                            "{} has moved, and a message for it is lost because it cannot be sent to {}: {}",
                            self,
                            successor,
                            e.getMessage());
                }
            }
        }
    }

    @SuppressWarnings("NullAway") // as in `handle`
    private void stopped(Suspension since, ExitReason reason) throws Exception {
        Pid successor = since.successor;
        if (successor != null) {
            throw new ExitException(new ExitReason.Moved(successor));
        }
        terminate(reason, state);
        throw new ExitException(reason);
    }

    private void terminate(ExitReason reason, S state) throws Exception {
        self.clearExitRequest();
        end(true);
        server.terminate(reason, state);
    }
}
