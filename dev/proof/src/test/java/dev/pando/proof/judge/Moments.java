package dev.pando.proof.judge;

import dev.pando.proof.judge.history.Event.Busy;
import dev.pando.proof.judge.history.Event.Performed;
import dev.pando.proof.judge.history.History;
import dev.pando.proof.judge.plan.Action;
import dev.pando.proof.judge.plan.Action.Verb;
import dev.pando.proof.judge.plan.Option;
import dev.pando.proof.judge.plan.Plan;
import dev.pando.proof.judge.play.Run;
import dev.pando.testkit.Simulation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/// Lists the plans that put one fault at each moment of an operation on three nodes.
///
/// A rehearsal without the fault finds the moments: the instants at which a node sends frames. A run depends only on
/// its seed, so each plan repeats the rehearsal up to its fault.
final class Moments {

    enum Operation {
        START("| call-new n1", 30),
        MOVE("| move-to n2", 100),
        DRAIN("| drain n2", 100),
        SHUTDOWN("| stop n2", 100),
        EXCLUSIVE_MOVE("exclusive | move-to n2", 100),
        EXCLUSIVE_SHUTDOWN("session exclusive | stop n2", 100),
        UNDECLARED_SHUTDOWN("session | stop n2", 100),
        END("terminated | end-worker n2", 50),
        PASSIVATION("passivates=1000", 2_000),
        FAILOVER("| crash n2 40000", 14_000),
        MERGE("| partition n2 20000; wait 20000", 3_500);

        private final String plan;
        private final int millis;

        /// @param millis the time after the last action within which the operation's callbacks begin
        Operation(String plan, int millis) {
            this.plan = plan;
            this.millis = millis;
        }
    }

    private static final String APPLICATION =
            "nodes=3 workers=5 handler=2 start=20 export=10 terminate=5 traps-exits trickle bursts ";
    private static final List<Option> TRAITS = List.of(Option.QUORUM, Option.NAMED, Option.MERGES);
    private static final List<Verb> FAULTS = List.of(Verb.CRASH, Verb.PARTITION, Verb.PAUSE);
    /// The faults end before their detection, within a quorum's margin, or after a failover. Moments take turns.
    private static final List<Integer> FAULT_MILLIS = List.of(22_000, 9_000, 22_000, 9_000, 4_500);

    private static final int MOMENTS_MAX = 300;
    /// From the last callback until all nodes have its outcome.
    private static final int REPLICATION_MILLIS = 30;

    private Moments() {}

    /// The operation with and without a quorum, a name and a merge.
    static List<Plan> variants(Operation operation, long seed) {
        List<Plan> variants = List.of(Plan.parse(APPLICATION + operation.plan).withSeed(seed));
        for (Option trait : TRAITS) {
            variants = variants.stream()
                    .flatMap(plan -> Stream.of(plan, plan.with(trait, 1)))
                    .toList();
        }
        return variants;
    }

    /// A variant with each fault of each node at each moment.
    static List<Plan> withFaults(Operation operation, Plan variant) {
        List<Plan> plans = new ArrayList<>();
        for (int frames : rehearse(operation, variant)) {
            for (Verb fault : FAULTS) {
                for (String node : Plan.VOTERS) {
                    int millis = FAULT_MILLIS.get(Math.floorMod(plans.size() + variant.seed(), FAULT_MILLIS.size()));
                    plans.add(followedBy(
                            variant, List.of(new Action(Verb.FRAMES, "", frames), new Action(fault, node, millis))));
                }
            }
        }
        return plans;
    }

    /// The number of frames from the beginning of the operation to each of its moments.
    private static List<Integer> rehearse(Operation operation, Plan variant) {
        Plan rehearsal = followedBy(variant, Collections.nCopies(MOMENTS_MAX, new Action(Verb.FRAMES, "", 1)));
        History history = Run.play(rehearsal, Simulation.of(variant.seed()), true);
        List<Performed> steps = history.all(Performed.class)
                .filter(step -> step.action().verb() == Verb.FRAMES)
                .toList();
        Performed first = steps.getFirst();
        double horizon = first.millis() + operation.millis;
        // With a quorum, a heal runs no callback.
        double end = history.all(Busy.class)
                .filter(callback ->
                        callback.write() == 0 && callback.until() >= first.millis() && callback.millis() <= horizon)
                .mapToDouble(callback -> callback.until() + REPLICATION_MILLIS)
                .max()
                .orElse(horizon);
        if (steps.getLast().millis() <= end) {
            throw new IllegalStateException(variant + " has more than " + MOMENTS_MAX + " moments");
        }
        return steps.stream()
                .filter(step -> step.millis() <= end)
                .map(step -> Math.toIntExact(step.frames() - first.frames()))
                .toList();
    }

    private static Plan followedBy(Plan plan, List<Action> actions) {
        return plan.with(
                Stream.concat(plan.actions().stream(), actions.stream()).toList());
    }
}
