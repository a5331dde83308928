package dev.pando.global.internal;

import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Ref;
import dev.pando.core.Self;
import dev.pando.global.internal.RegistryMessage.GroupState;
import dev.pando.global.internal.raft.Encoded;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Follows a voter, so that this node knows all names, the leader and the voters. [NameFeed] is the other end.
///
/// It follows the voter of this node if there is one, and another voter when that one is silent.
final class NameFollower {

    /// The client switches to another voter after this silence.
    private static final long SILENCE_TIMEOUT = Duration.ofSeconds(3).toNanos();

    /// Compares the names with those that processes of this node hold.
    interface Listener {

        /// A process has the key.
        void held(Change.Held held);

        /// The key is free.
        void freed(Encoded key, long stamp);

        /// A full copy of all names has arrived.
        ///
        /// @param keys which are held
        /// @param stamp of the latest token among them
        void complete(Set<Encoded> keys, long stamp);
    }

    private final RegistryView view;
    private final VoterDirectory voters;
    private final Listener listener;

    private Optional<NodeName> followed = Optional.empty();
    private @Nullable Ref monitor;
    private long subscription;
    private long heardNanos;
    /// When a voter last reported the leader.
    private long updateNanos;

    /// The keys of the full copy that have arrived so far.
    private final Set<Encoded> keys = new HashSet<>();

    NameFollower(RegistryView view, VoterDirectory voters, Listener listener) {
        this.view = view;
        this.voters = voters;
        this.listener = listener;
    }

    void tick() {
        // A voter without a leader sends nothing.
        if (voters.now() - updateNanos >= SILENCE_TIMEOUT) {
            view.forgetLeader();
        }
        if (voters.now() - heardNanos >= SILENCE_TIMEOUT || followed.isEmpty()) {
            follow();
        }
    }

    private void follow() {
        Optional<NodeName> next = followed.isEmpty() ? voters.nearest() : voters.next();
        Ref former = monitor;
        if (former != null) {
            Self.demonitor(former);
            monitor = null;
        }
        followed = next;
        subscription = voters.nextId();
        view.table().forgetPart();
        keys.clear();
        heardNanos = voters.now();
        if (next.isEmpty()) {
            view.forgetLeader();
        }
        next.ifPresent(voter -> {
            monitor = Self.monitor(VoterServer.name(view.name()).on(voter));
            voters.send(
                    voter,
                    new VoterMessage.Subscribe(
                            Self.pid(), subscription, view.table().heard()));
        });
    }

    /// The next tick finds another voter, if this was the monitor of the present one.
    void down(Ref lost) {
        if (lost.equals(monitor)) {
            monitor = null;
            followed = Optional.empty();
        }
    }

    void noVoter(NodeName node) {
        if (followed.filter(node::equals).isPresent()) {
            followed = Optional.empty();
        }
    }

    void names(RegistryMessage.Names names) {
        // Names of an earlier subscription count as well: those of the present one come after them.
        heardNanos = voters.now();
        if (names.subscription() != subscription) {
            return;
        }
        view.table().replace(names.stamp(), names.names(), names.last());
        for (Change.Held held : names.names()) {
            listener.held(held);
            keys.add(held.key());
        }
        if (names.last()) {
            listener.complete(keys, names.stamp());
            keys.clear();
        }
    }

    void update(RegistryMessage.News update) {
        if (!isFollowed(update.voter())) {
            return;
        }
        heardNanos = voters.now();
        updateNanos = heardNanos;
        GroupState group = update.group();
        view.setGroup(group);
        voters.update(group.voters());
        group.leader().ifPresent(voters::setLeader);
        for (Change change : update.changes()) {
            view.table().hear(change);
            switch (change) {
                case Change.Held held -> listener.held(held);
                case Change.Freed(Encoded key, long stamp) -> listener.freed(key, stamp);
            }
        }
    }

    private boolean isFollowed(Pid voter) {
        return followed.filter(voter.node()::equals).isPresent();
    }
}
