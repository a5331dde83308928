package dev.pando.compat.refactoring;

import static java.util.Objects.requireNonNull;

import dev.pando.compat.refactoring.Declaration.Role;
import dev.pando.core.Behaviour;
import dev.pando.core.Call;
import dev.pando.core.ChildSpec;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Knows what each worker's state and spec should be, and notes each one that is lost or changed.
final class WorkerOracle {

    /// Workers have no stored timers, so that generated type serves as their arguments.
    static final Role ARGUMENTS = Role.TIMER;

    private record Known(Pid process, Content state, Content arguments) {}

    private final Dice dice;
    private final boolean specsAreData;
    private final Map<String, Known> workers = new HashMap<>();
    private final Map<Long, Content> requests = new HashMap<>();
    final List<String> violations = new ArrayList<>();

    /// Whether the operator has accepted a loss. No value may change even then.
    boolean acceptsLoss;

    WorkerOracle(Dice dice, boolean specsAreData) {
        this.dice = dice;
        this.specsAreData = specsAreData;
    }

    static Declaration typeOf(Schema schema, Role role) {
        return schema.only(schema.kinds().getFirst().id(), role);
    }

    static Class<?> workerClass(Build build) {
        return build.load(
                build.schema().packageOf(build.schema().kinds().getFirst().id()) + ".Worker");
    }

    /// Each build has arguments of its own.
    static ChildSpec spec(Build build, String id) {
        Content arguments = new ContentGenerator(
                        build.schema(), new Dice(build.getName().hashCode()))
                .create(typeOf(build.schema(), ARGUMENTS));
        return ChildSpec.of(id, (Behaviour)
                Binding.construct(workerClass(build), id, build.binding().toObject(arguments)));
    }

    Call<?> request(Build build) {
        Schema schema = build.schema();
        Content content = new ContentGenerator(schema, dice)
                .create(dice.pick(schema.all(schema.kinds().getFirst().id(), Role.REQUEST)))
                .withSerial(requests.size());
        requests.put(content.serial(), content);
        return (Call<?>) build.binding().toObject(content);
    }

    Object init(GeneratedWorker<?, ?> worker) {
        if (workers.containsKey(worker.id()) && !acceptsLoss) {
            violations.add(worker.id() + " has lost its state, or runs twice, on " + Self.node());
        }
        Object state = create(buildOf(worker), Role.STATE);
        remember(worker, state);
        return state;
    }

    void restored(GeneratedWorker<?, ?> worker, Object state) {
        Known known = requireNonNull(workers.get(worker.id()));
        compare(worker, known.state(), state);
        if (specsAreData) {
            compare(worker, known.arguments(), worker.arguments());
        }
        remember(worker, state);
    }

    Step<Object> handle(GeneratedWorker<?, ?> worker, Call<Object> request, Object state) {
        Build build = buildOf(worker);
        Known known = requireNonNull(workers.get(worker.id()));
        if (!known.process().equals(Self.pid())) {
            violations.add(worker.id() + " runs as " + Self.pid() + " and as " + known.process());
        }
        Optional<Declaration> type = build.declarationOf(request);
        if (type.isEmpty()) {
            return Step.reply(request, 0L, state);
        }
        compare(
                worker,
                requireNonNull(requests.get(
                        build.binding().toContent(type.get().id(), request).serial())),
                request);
        Object next = build.binding().toObject(new ContentGenerator(build.schema(), dice).update(known.state()));
        remember(worker, next);
        return Step.reply(request, create(build, Role.ANSWER), next);
    }

    private Object create(Build build, Role role) {
        return build.binding()
                .toObject(new ContentGenerator(build.schema(), dice).create(typeOf(build.schema(), role)));
    }

    private void remember(GeneratedWorker<?, ?> worker, Object state) {
        Build build = buildOf(worker);
        if (!specsAreData && !worker.equals(spec(build, worker.id()).behaviour())) {
            violations.add(worker + " lacks the arguments of " + build);
        }
        workers.put(
                worker.id(),
                new Known(
                        Self.pid(),
                        build.binding()
                                .toContent(typeOf(build.schema(), Role.STATE).id(), state),
                        build.binding()
                                .toContent(typeOf(build.schema(), ARGUMENTS).id(), worker.arguments())));
    }

    /// A field that the writer did not have must have its default.
    private void compare(GeneratedWorker<?, ?> worker, Content written, Object value) {
        Build build = buildOf(worker);
        Content read = build.binding().toContent(written.root(), value);
        Content expected = Content.of(
                build.schema(),
                written.root(),
                (cell, field, type) ->
                        written.text(cell, field).or(type::implicitDefault).orElse("no value"));
        if (!read.equals(expected)) {
            violations.add(worker.id() + " of " + build + " has read " + value + " for " + expected);
        }
    }

    private static Build buildOf(Object worker) {
        return (Build) requireNonNull(worker.getClass().getClassLoader());
    }
}
