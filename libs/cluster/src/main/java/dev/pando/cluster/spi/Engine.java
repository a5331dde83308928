package dev.pando.cluster.spi;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Membership and messaging between the members of a group: JGroups in production, a simulator in tests.
///
/// An engine must give each member a view. It must deliver frames in order and without loss while two members keep
/// each other in their views. It need not install views simultaneously, or notify a member that it was suspected.
/// The session layer handles both.
public interface Engine extends AutoCloseable {

    /// A member of the group, for as long as its engine runs. Equal by identity of the run, not by name.
    interface Member {}

    /// The members of the group, oldest first, including this one.
    record View(List<Member> members) {
        public View {
            members = List.copyOf(members);
        }
    }

    /// Called by the engine. Frames of one member come one at a time and in order.
    interface Listener {
        void view(View view);

        void frame(Member from, byte[] frame);

        /// A non-member still counts this node as a member, because it has not learned that it was dropped. May be
        /// called repeatedly until it has.
        default void stray(Member from) {}

        /// The engine refused input that did not become a frame.
        ///
        /// @param origin where it came from: an address or a member
        default void refused(Refusal kind, String origin, String why) {}
    }

    /// Joins the group, or forms it. Blocks until the first view is installed.
    ///
    /// @throws IllegalStateException when that is impossible; the message says why and what to change
    void join(Listener listener);

    Member self();

    /// Sends one frame. May block while the member is slow, until it leaves the view. A frame to somebody
    /// outside the view is lost.
    void send(Member to, byte[] frame);

    /// Sends one frame to a possible non-member, without blocking or retrying. An engine whose members always
    /// learn that they were dropped does nothing.
    default void tell(Member to, byte[] frame) {}

    /// Looks for members at an address, and merges with their group. Returns at once, so the caller repeats it
    /// until they are found. An engine that finds all members by itself does nothing.
    default void seek(InetSocketAddress address) {}

    /// Stops looking for members at an address. Members that were found stay. Returns at once.
    default void forget(InetSocketAddress address) {}

    /// Where a member listens, if it is known and the engine has addresses at all.
    default Optional<InetSocketAddress> address(Member member) {
        return Optional.empty();
    }

    /// Lets a member be silent for this long before it is suspected, until it leaves the view. A time below the
    /// engine's own failure timeout has no effect. Returns at once, and must not wait for a thread that is
    /// calling the [Listener].
    default void failureTimeout(Member member, Duration timeout) {}

    /// Leaves the group.
    @Override
    void close();
}
