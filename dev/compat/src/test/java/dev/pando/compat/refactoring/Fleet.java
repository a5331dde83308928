package dev.pando.compat.refactoring;

import dev.pando.Pando;
import dev.pando.compat.refactoring.Change.Safety;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The running nodes, oldest first, and the builds that have ever started.
final class Fleet {

    static final int SIZE = 2;

    record Instance(Build build, Platform.Node node) {}

    /// @param safety of the change from the build before it
    private record Release(Build build, Safety safety) {}

    private final Platform platform;
    private final boolean drainsOutdatedNodes;
    private final List<Instance> running = new ArrayList<>();
    private final List<Release> releases = new ArrayList<>();

    Fleet(Platform platform, boolean drainsOutdatedNodes) {
        this.platform = platform;
        this.drainsOutdatedNodes = drainsOutdatedNodes;
    }

    /// Starts the first node of a new build.
    ///
    /// @throws IncompatibleTypesException if Pando refuses it
    void release(Build build, Safety safety) {
        start(build);
        releases.add(new Release(build, safety));
    }

    void start(Build build) {
        running.add(new Instance(build, platform.start(build.builder().drainOutdatedNodes(drainsOutdatedNodes))));
    }

    /// Replaces the nodes of other builds one by one, and starts missing ones.
    ///
    /// @param between runs after each start and each shutdown
    void rollTo(Build build, Runnable between) {
        while (running.size() != SIZE || !runsOnly(build)) {
            if (running.size() > SIZE) {
                stop(running.stream()
                        .filter(instance -> !instance.build().equals(build))
                        .findFirst()
                        .orElseThrow());
            } else {
                start(build);
            }
            between.run();
        }
    }

    void stopAll() {
        running().forEach(this::stop);
    }

    private void stop(Instance instance) {
        running.remove(instance);
        instance.node().stop();
    }

    /// Aborts code on the oldest node, and replaces that node.
    void abort(Consumer<Pando> code, Duration after) {
        Instance instance = running.removeFirst();
        instance.node().abort(code, after);
        start(instance.build());
    }

    List<Instance> running() {
        return List.copyOf(running);
    }

    boolean runsOnly(Build build) {
        return running.stream().allMatch(instance -> instance.build().equals(build));
    }

    Build newest() {
        return releases.getLast().build();
    }

    boolean canDrain() {
        return drainsOutdatedNodes && platform.hasConnections();
    }

    /// The riskiest change between a build and the newest one. For a hotfix, all changes count.
    Safety safetySince(Build build) {
        return releases.reversed().stream()
                .takeWhile(release -> !release.build().equals(build))
                .map(Release::safety)
                .reduce(Safety.SAFE, Safety::max);
    }

    /// Whether every call must succeed with the nodes that run now.
    boolean mustAnswer() {
        Safety tolerated = canDrain() ? Safety.NEEDS_DRAIN : Safety.SAFE;
        return running.stream()
                .allMatch(instance -> safetySince(instance.build()).compareTo(tolerated) <= 0);
    }
}
