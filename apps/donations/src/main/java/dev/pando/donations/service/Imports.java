package dev.pando.donations.service;

import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.GenServer;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Protocols;
import dev.pando.core.Step;
import dev.pando.core.Supervisable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Keeps the status of this node's latest imports. The id of an import names its node, so any node can look it up.
final class Imports implements Supervisable {

    private static final Name DESK = new Name("donations.imports");
    private static final int HISTORY_SIZE = 100;
    private static final char BEFORE_NODE = '-';

    /// Previews name donors, and an erasure does not reach them.
    private static final Duration PREVIEW_RETENTION = Duration.ofMinutes(10);

    private final Node node;

    Imports(Node node) {
        this.node = node;
        node.addProtocols(Protocols.of(Message.class));
    }

    @Override
    public ChildSpec childSpec() {
        return ChildSpec.of(DESK.value(), new Desk()).name(DESK);
    }

    /// Registers an import, unless another one is running on this node.
    Optional<ImportStatus> begin() {
        var begun = ImportStatus.begun(
                Long.toString(node.nextToken().stamp(), Character.MAX_RADIX) + BEFORE_NODE + node.name());
        return node.call(DESK, new Begin(begun)) ? Optional.of(begun) : Optional.empty();
    }

    /// Whether an import is running on this node.
    boolean isBusy() {
        return node.call(DESK, new IsBusy());
    }

    void update(ImportStatus status) {
        node.cast(DESK, new Update(status));
        if (status.hasEnded() && status.previews().isPresent()) {
            node.sendAfter(PREVIEW_RETENTION, DESK, new Update(status.withoutPreviews()));
        }
    }

    /// @throws dev.pando.core.ExitException if the import's node is unreachable
    Optional<ImportStatus> status(String id) {
        try {
            NodeName owner = NodeName.of(id.substring(id.indexOf(BEFORE_NODE) + 1));
            return node.call(DESK.on(owner), new Get(id));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    sealed interface Message {}

    record Begin(ImportStatus status) implements Message, Call<Boolean> {}

    record IsBusy() implements Message, Call<Boolean> {}

    record Update(ImportStatus status) implements Message, Cast {}

    record Get(String id) implements Message, Call<Optional<ImportStatus>> {}

    /// Its state is the last imports, the latest one first.
    private record Desk() implements GenServer<Message, List<ImportStatus>> {

        @Override
        public List<ImportStatus> init() {
            return List.of();
        }

        @Override
        public Step<List<ImportStatus>> handle(Message message, List<ImportStatus> last) {
            return switch (message) {
                case Begin begin -> {
                    boolean free = isFree(last);
                    yield Step.reply(begin, free, free ? with(begin.status(), last) : last);
                }
                case IsBusy isBusy -> Step.reply(isBusy, !isFree(last), last);
                case Update(ImportStatus status) -> Step.noReply(with(status, last));
                case Get get ->
                    Step.reply(
                            get,
                            last.stream()
                                    .filter(status -> status.id().equals(get.id()))
                                    .findFirst(),
                            last);
            };
        }

        private static boolean isFree(List<ImportStatus> last) {
            return last.stream().allMatch(ImportStatus::hasEnded);
        }

        private static List<ImportStatus> with(ImportStatus status, List<ImportStatus> last) {
            List<ImportStatus> all = new ArrayList<>(List.of(status));
            last.stream()
                    .filter(other -> !other.id().equals(status.id()))
                    .limit(HISTORY_SIZE - 1L)
                    .forEach(all::add);
            return List.copyOf(all);
        }

        @Override
        public String toString() {
            return DESK.value();
        }
    }
}
