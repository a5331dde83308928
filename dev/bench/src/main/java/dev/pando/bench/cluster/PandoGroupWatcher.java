package dev.pando.bench.cluster;

import static dev.pando.core.Step.reply;

import dev.pando.bench.measure.Waits;
import dev.pando.cluster.Groups;
import dev.pando.core.Call;
import dev.pando.core.GenServer;
import dev.pando.core.Name;
import dev.pando.core.Step;

/// Answers when its node lists the members that another node has added.
final class PandoGroupWatcher implements GenServer<PandoGroupWatcher.Await, Long> {

    static final Name NAME = new Name("watch");

    /// Replies with the number of groups, once one group has the given number of members.
    record Await(String group, int members) implements Call<Long> {}

    private final Groups groups;

    PandoGroupWatcher(Groups groups) {
        this.groups = groups;
    }

    @Override
    public Long init() {
        return 0L;
    }

    @Override
    public Step<Long> handle(Await await, Long count) throws InterruptedException {
        Waits.until(
                "members of " + await.group(),
                () -> groups.members(await.group()).size() == await.members());
        return reply(await, (long) groups.groups().size(), count + 1);
    }
}
