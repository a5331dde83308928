package dev.pando.proof.judge;

import dev.pando.proof.judge.plan.Action;
import dev.pando.proof.judge.plan.Option;
import dev.pando.proof.judge.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Drops the options and actions of a plan for as long as a finding remains. As in delta debugging, it tries large
/// groups first, because most parts of a plan do not matter.
final class Shrinker {

    private final Function<Plan, Optional<Plan>> reproduce;
    private Plan smallest;

    private Shrinker(Plan plan, Function<Plan, Optional<Plan>> reproduce) {
        this.smallest = plan;
        this.reproduce = reproduce;
    }

    /// @param reproduce gives a plan a seed with which it still has the finding, if there is one
    static Plan shrink(Plan plan, Function<Plan, Optional<Plan>> reproduce) {
        var shrinker = new Shrinker(plan, reproduce);
        shrinker.adopt(plan.withoutFaults());
        shrinker.dropOptions(plan.options().keySet().stream()
                .filter(option -> !option.isRequired())
                .toList());
        shrinker.dropActions(0, shrinker.smallest.actions().size());
        // Fewer actions can make further options needless.
        shrinker.smallest.options().keySet().stream()
                .filter(option -> !option.isRequired())
                .forEach(option -> shrinker.dropOptions(List.of(option)));
        return shrinker.smallest;
    }

    private void dropOptions(List<Option> options) {
        Plan without = smallest;
        for (Option option : options) {
            without = without.with(option, 0);
        }
        if (!adopt(without) && options.size() > 1) {
            dropOptions(options.subList(0, options.size() / 2));
            dropOptions(options.subList(options.size() / 2, options.size()));
        }
    }

    /// The later half goes first, so that the indexes of the earlier one stay valid.
    private void dropActions(int from, int to) {
        List<Action> without = new ArrayList<>(smallest.actions());
        without.subList(from, to).clear();
        if (!adopt(smallest.with(without)) && to - from > 1) {
            dropActions((from + to) / 2, to);
            dropActions(from, (from + to) / 2);
        }
    }

    private boolean adopt(Plan candidate) {
        Optional<Plan> reproduced = candidate.equals(smallest) ? Optional.of(smallest) : reproduce.apply(candidate);
        smallest = reproduced.orElse(smallest);
        return reproduced.isPresent();
    }
}
