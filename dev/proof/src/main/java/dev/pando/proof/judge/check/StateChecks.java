package dev.pando.proof.judge.check;

import dev.pando.proof.judge.check.Circumstances.Fault;
import dev.pando.proof.judge.history.Event;
import dev.pando.proof.judge.history.Event.Collected;
import dev.pando.proof.judge.history.Event.Confirmed;
import dev.pando.proof.judge.history.Event.Copies;
import dev.pando.proof.judge.history.Event.Effect;
import dev.pando.proof.judge.history.Event.Ended;
import dev.pando.proof.judge.history.Event.FinalState;
import dev.pando.proof.judge.history.Event.Phase;
import dev.pando.proof.judge.history.Event.Saved;
import dev.pando.proof.judge.history.Event.Started;
import dev.pando.proof.judge.history.Event.Threw;
import dev.pando.proof.judge.history.History;
import dev.pando.proof.judge.plan.Action;
import dev.pando.proof.judge.plan.Option;
import dev.pando.proof.judge.plan.Plan;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The checks of one worker's state and copies.
final class StateChecks {

    /// A worker that has lost its quorum gets this long to export its state.
    private static final int QUORUM_GRACE_MILLIS = 3_000;

    private final Circumstances circumstances;
    private final Plan plan;
    private final History worker;
    private final List<Started> starts;
    /// The last effect of each confirmed write that is gone.
    private final List<Effect> lost;

    StateChecks(Circumstances circumstances, History worker) {
        this.circumstances = circumstances;
        this.plan = circumstances.plan;
        this.worker = worker;
        this.starts = worker.all(Started.class)
                .filter(start -> start.millis() < circumstances.end)
                .toList();
        this.lost =
                worker.all(FinalState.class).findFirst().map(this::missingFrom).orElse(List.of());
    }

    private List<Effect> missingFrom(FinalState state) {
        Set<Long> missing =
                worker.all(Confirmed.class).map(Confirmed::write).collect(Collectors.toCollection(HashSet::new));
        state.writes().forEach(missing::remove);
        if (keepsNothing()) {
            worker.all(Collected.class).forEach(collected -> collected.writes().forEach(missing::remove));
        }
        return worker.all(Effect.class).toList().reversed().stream()
                .filter(effect -> missing.remove(effect.write()))
                .toList()
                .reversed();
    }

    private boolean keepsNothing() {
        return plan.has(Option.PLAIN) && !plan.has(Option.SAVES);
    }

    Stream<Harm> harms() {
        // One loss of a state is one harm, however many writes it has cost.
        Map<List<Object>, Harm> losses = new LinkedHashMap<>();
        lost.stream()
                .flatMap(effect -> lossOf(effect).stream())
                .forEach(harm -> losses.putIfAbsent(List.of(harm.rule(), harm.excuse()), harm));
        return Stream.of(losses.values().stream(), lastSave(), secondStarts(), needlessRestarts(), copies())
                .flatMap(harms -> harms);
    }

    /// Whether the worker has lost a state of which a surviving node must know.
    boolean hasCountableLoss() {
        return plan.hasHandoff()
                && !plan.has(Option.PASSIVATES)
                && lost.stream().anyMatch(effect -> !hasThrown(lifeOf(effect)) && !isUnknownToSurvivors(effect));
    }

    private boolean isUnknownToSurvivors(Effect effect) {
        return circumstances.faults.stream()
                        .anyMatch(fault -> fault.isCrash() ? !isOlderThan(fault) : hasExitedInIsolation(fault))
                || circumstances.stops.stream()
                        .anyMatch(stop -> stop.span().overlaps(lifeOf(effect))
                                && stop.isRushed()
                                && !stop.isOfCluster()
                                && circumstances.waitForSuccessor(stop.span()) > 0);
    }

    private boolean isOlderThan(Fault fault) {
        return starts.getFirst().millis() < fault.span().from() - Circumstances.SLACK_MILLIS;
    }

    private boolean hasExitedInIsolation(Fault fault) {
        return circumstances
                .reached(Phase.SIGNALLED)
                .anyMatch(signal -> signal.at().node().equals(fault.victim().node())
                        && circumstances
                                .stopOf(signal.instance())
                                .filter(stop ->
                                        !stop.isOfCluster() && stop.span().overlaps(fault.withRecovery()))
                                .isPresent());
    }

    /// From a write to the last `init`, by which time its state was gone.
    private Span lifeOf(Effect effect) {
        double reset = starts.stream()
                .filter(start -> !start.isRestored() && start.millis() > effect.millis())
                .mapToDouble(Event::millis)
                .max()
                .orElse(circumstances.end);
        return new Span(effect.millis(), reset);
    }

    private boolean hasThrown(Span span) {
        return worker.all(Threw.class).anyMatch(threw -> span.contains(threw.millis()));
    }

    private Optional<Harm> lossOf(Effect effect) {
        if (plan.has(Option.DURABLE)) {
            return Optional.of(Harm.of(Rule.LOST_DURABLE_WRITE, effect));
        }
        Span life = lifeOf(effect);
        Optional<Excuse> excuse = commonExcuse(effect, life);
        if (plan.has(Option.PLAIN) || (plan.has(Option.SAVES) && plan.has(Option.PASSIVATES))) {
            return Optional.of(Harm.of(
                            Rule.UNSAVED_WRITE,
                            effect,
                            excuse.or(() -> circumstances.disruption(life))
                                    .or(this::slowTerminate)
                                    .or(this::raceOfStarts)))
                    .filter(_ -> !keepsNothing() || isCollectable(effect));
        }
        // One fault that excuses the loss is enough.
        return circumstances.faults.stream()
                .filter(fault -> effect.millis() < fault.withRecovery().to() + circumstances.moveMillis())
                .map(fault ->
                        fault.isCrash() ? lossInCrash(effect, fault, excuse) : lossInPartition(effect, fault, excuse))
                .max(Comparator.comparing(harm -> harm.excuse().isPresent()))
                .or(() -> Optional.of(Harm.of(Rule.LOST_WRITE, effect, excuse)));
    }

    private Harm lossInCrash(Effect effect, Fault crash, Optional<Excuse> common) {
        boolean isAffected = wasOnVictim(crash) || !isOlderThan(crash) || hasSecondStart();
        return Harm.of(Rule.LOST_WRITE, effect, common.or(() -> Excuse.CRASH.when(isAffected)));
    }

    private Harm lossInPartition(Effect effect, Fault fault, Optional<Excuse> common) {
        boolean isBystander = isOlderThan(fault)
                && !wasOnVictim(fault)
                && !effect.at().node().equals(fault.victim().node())
                && starts.stream()
                        .anyMatch(start -> start.process().equals(effect.origin())
                                && start.millis()
                                        < circumstances.faults.getFirst().span().from());
        Optional<Excuse> excuse = common.or(() -> Excuse.CRASH.when(!isBystander && hasExitedInIsolation(fault)));
        if (plan.has(Option.MERGES) && !plan.has(Option.QUORUM)) {
            return Harm.of(
                    Rule.UNMERGED_WRITE,
                    effect,
                    excuse.or(() -> Excuse.SLOW_MOVE.when(circumstances.handlerMillis() + plan.get(Option.EXPORT)
                            > Circumstances.HAND_OVER_MILLIS - Circumstances.SLACK_MILLIS)));
        }
        return Harm.of(Rule.WRONG_SURVIVOR, effect, excuse.or(() -> Excuse.LOSING_COPY.when(!isBystander)));
    }

    private Optional<Excuse> commonExcuse(Effect effect, Span life) {
        List<String> hosts = Stream.concat(
                        Stream.of(effect), starts.stream().filter(start -> life.contains(start.millis())))
                .map(Event::instance)
                .toList();
        boolean outlastsGrace = circumstances.handlerMillis() + plan.get(Option.EXPORT) + plan.get(Option.START)
                > QUORUM_GRACE_MILLIS - Circumstances.SLACK_MILLIS;
        return Excuse.CRASH
                .when(hasThrown(life)
                        || (plan.has(Option.LINKS)
                                && circumstances.disruption(life).isPresent()))
                .or(() -> Excuse.PASSIVATION.when(plan.has(Option.PASSIVATES) && !plan.has(Option.SAVES)))
                .or(() -> Excuse.DEADLINE.when(hosts.stream()
                        .flatMap(host -> circumstances.stopOf(host).stream())
                        .anyMatch(stop -> stop.isRushed() && !stop.isOfCluster())))
                .or(() -> circumstances
                        .minority(life)
                        .filter(_ -> outlastsGrace
                                || !circumstances.faults.isEmpty()
                                || hosts.stream().anyMatch(circumstances::hasStoppedInMinority)))
                .or(() -> circumstances.slowJoin(life))
                .or(() -> raceOfStarts().filter(_ -> !plan.has(Option.MERGES)));
    }

    /// [#secondStarts] judges the race itself.
    private Optional<Excuse> raceOfStarts() {
        return Excuse.LOSING_COPY.when(starts.stream()
                .anyMatch(start ->
                        isSecond(start) && circumstances.fault(Span.at(start)).isEmpty()));
    }

    private Optional<Excuse> slowTerminate() {
        return Excuse.SLOW_TERMINATE.when(circumstances.moveMillis() > Circumstances.CHILD_SHUTDOWN_MILLIS);
    }

    /// Whether a write was in its worker at the signal, so that a child of that tree can save it.
    private boolean isCollectable(Effect effect) {
        boolean onlyShutdownsMove = !plan.has(Option.REBALANCE)
                && Stream.of(Action.Verb.DRAIN, Action.Verb.MOVE_TO, Action.Verb.REDISTRIBUTE)
                        .noneMatch(plan::has);
        return plan.has(Option.COLLECTS)
                && onlyShutdownsMove
                && effect.millis() < circumstances.history.timeOf(effect.instance(), Phase.SIGNALLED);
    }

    /// Whether the victim had the state when the fault began. A move is complete a moment after its `restore`.
    private boolean wasOnVictim(Fault fault) {
        return DoubleStream.of(fault.span().from(), fault.span().from() - Circumstances.SLACK_MILLIS)
                .anyMatch(millis -> worker.events().stream()
                        .filter(event ->
                                (event instanceof Started || event instanceof Effect) && event.millis() <= millis)
                        .reduce((_, later) -> later)
                        .filter(last -> last.instance().equals(fault.victim().instance()))
                        .isPresent());
    }

    private Stream<Harm> lastSave() {
        return worker.all(Saved.class)
                .filter(saved -> worker.all(FinalState.class)
                        .anyMatch(state -> !saved.writes().containsAll(state.writes())))
                .map(saved -> Harm.of(
                        Rule.UNSAVED_WRITE,
                        saved,
                        slowTerminate()
                                .or(() -> Excuse.DEADLINE.when(
                                        circumstances.stops.getLast().isRushed()))));
    }

    /// A process that has moved lives on for a while, and only forwards messages.
    private boolean isSecond(Started start) {
        List<String> moved = starts.stream()
                .filter(earlier -> earlier.isRestored() && earlier.millis() < start.millis())
                .flatMap(earlier -> earlier.rivals().stream())
                .toList();
        return !start.isRestored() && !moved.containsAll(start.rivals());
    }

    private boolean hasSecondStart() {
        return starts.stream().anyMatch(this::isSecond);
    }

    private Stream<Harm> secondStarts() {
        return starts.stream()
                .filter(this::isSecond)
                .filter(start -> servesAround(start, List.of(start.process())) && servesAround(start, start.rivals()))
                .map(start -> {
                    Span init = Span.at(start).widen(plan.get(Option.START), 0);
                    boolean isRace = starts.stream()
                            .anyMatch(rival -> start.rivals().contains(rival.process())
                                    && !rival.isRestored()
                                    && init.widen(Circumstances.SLACK_MILLIS, 0).contains(rival.millis()));
                    return Harm.of(
                            Rule.STARTED_TWICE,
                            start,
                            circumstances
                                    .disruption(init)
                                    .or(() -> Excuse.NEW_CANDIDATE.when(
                                            isRace && circumstances.areCandidatesChanging(init))));
                });
    }

    private boolean servesAround(Started start, List<String> processes) {
        return worker.all(Effect.class)
                .anyMatch(effect -> processes.contains(effect.process())
                        && effect.millis() > start.millis() - Circumstances.SLACK_MILLIS);
    }

    private Stream<Harm> needlessRestarts() {
        if (!plan.has(Option.PLAIN) || plan.has(Option.PASSIVATES) || hasSecondStart()) {
            return Stream.empty();
        }
        return IntStream.range(1, starts.size())
                .filter(i -> starts.get(i).instance().equals(starts.get(i - 1).instance()))
                .filter(i -> !mayHaveLostTarget(starts.get(i)))
                .mapToObj(i -> {
                    Span life = Span.between(starts.get(i - 1), starts.get(i));
                    return Harm.of(
                            Rule.NEEDLESS_RESTART,
                            starts.get(i),
                            Excuse.CRASH.when(hasThrown(life)).or(() -> circumstances.disruption(life)));
                });
    }

    private boolean mayHaveLostTarget(Started restart) {
        Span move = Span.at(restart).widen(circumstances.moveMillis(), 0);
        return Stream.of(Phase.SIGNALLED, Phase.DRAINED)
                .flatMap(circumstances::reached)
                .anyMatch(leaving -> move.contains(leaving.millis()));
    }

    private Stream<Harm> copies() {
        return worker.all(Copies.class).flatMap(copies -> {
            if (copies.count() > 1 || !copies.disagreements().isEmpty()) {
                return Stream.of(Harm.of(Rule.NOT_CONVERGED, copies));
            }
            if (copies.count() == 1) {
                return worker.all(Ended.class)
                        .map(ended -> Harm.of(Rule.ENDED_WORKER_RUNS, ended, excuseForReturn(ended)));
            }
            // The caller of a start that was never confirmed cannot count on it.
            return worker.all(Confirmed.class)
                    .limit(copies.isExpected() && !plan.has(Option.PASSIVATES) ? 1 : 0)
                    .map(first -> Harm.of(Rule.NOT_CONVERGED, copies, excuseForAbsence(first)));
        });
    }

    /// An end on one side of a partition may have reached only a second copy.
    private Optional<Excuse> excuseForReturn(Ended ended) {
        var request = new Span(ended.begun(), ended.millis());
        return Excuse.PARTITION
                .when(circumstances.isIsolated(ended.at(), request)
                        || circumstances.faults.stream()
                                .anyMatch(fault -> !fault.isCrash()
                                        && wasOnVictim(fault)
                                        && fault.withRecovery().overlaps(request)))
                .or(() -> circumstances
                        .disruption(request.widen(0, plan.get(Option.TERMINATE)))
                        .filter(_ -> ended.isByItself()));
    }

    /// A node that exits before any other has its records takes them along.
    private Optional<Excuse> excuseForAbsence(Confirmed first) {
        return Excuse.CRASH
                .when(circumstances.faults.stream()
                        .anyMatch(fault -> (!isOlderThan(fault) && hasExitedInIsolation(fault))
                                || circumstances.waitForSuccessor(new Span(
                                                fault.span().from(),
                                                fault.span().from()))
                                        > 0))
                .or(() -> Excuse.DEADLINE.when(circumstances.stops.stream()
                        .anyMatch(stop -> stop.isRushed()
                                && !stop.isOfCluster()
                                && stop.span().to() > first.millis()
                                && circumstances.waitForSuccessor(stop.span()) > 0)));
    }
}
