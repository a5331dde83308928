package dev.pando.horde.internal.supervisor.quorum;

import dev.pando.core.NodeName;
import dev.pando.core.Token;
import dev.pando.core.wire.Payload;
import dev.pando.horde.Quorum;
import dev.pando.horde.internal.supervisor.protocol.Entry;
import dev.pando.horde.internal.supervisor.protocol.Owner;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Take-overs that wait until a majority of the voters knows of them. A state machine that sends nothing itself.
///
/// This node may have been partitioned a moment ago without knowing it. Meanwhile a voter may have reconnected to
/// the former owner, which then keeps running its children. So before a voter confirms a take-over, it reports
/// which owners it cannot reach and which children run on its node.
public final class PendingTakeOvers {

    private final NodeName self;
    private final Quorum quorum;
    private final Voters voters;
    private final Map<Payload, TakeOver> open = new LinkedHashMap<>();
    private final Map<Token, Question> asked = new LinkedHashMap<>();

    /// A failover that waits for the confirmation of the voters.
    ///
    /// @param orphan the record before this node claimed the child
    /// @param claimed the record with the claim
    /// @param by the nodes that know the claim
    /// @param questions the tokens that identify the requests for confirmation
    /// @param rivals the other nodes that turn out to have claimed the child
    public record TakeOver(Entry orphan, Entry claimed, Set<NodeName> by, List<Token> questions, Set<Owner> rivals) {}

    private record Question(TakeOver about, NodeName to) {}

    /// Sends the requests for confirmation.
    @FunctionalInterface
    public interface Voters {

        /// Asks a node to confirm a claim.
        ///
        /// @return the token that its answer will carry; empty if the node is unreachable
        Optional<Token> ask(NodeName node, Entry claimed);
    }

    public PendingTakeOvers(NodeName self, Quorum quorum, Voters voters) {
        this.self = self;
        this.quorum = quorum;
        this.voters = voters;
    }

    /// Asks the voters to confirm a take-over, and the former owner if it is back.
    public void ask(Entry orphan, Entry claimed) {
        TakeOver takeOver =
                new TakeOver(orphan, claimed, new TreeSet<>(List.of(self)), new ArrayList<>(), new LinkedHashSet<>());
        // A confirmation of an earlier claim does not count for this one.
        drop(claimed.key());
        open.put(claimed.key(), takeOver);
        ask(takeOver);
    }

    private void ask(TakeOver takeOver) {
        Set<NodeName> all = new TreeSet<>(quorum.voters());
        all.add(takeOver.orphan().claim().owner());
        takeOver.rivals().forEach(rival -> all.add(rival.node()));
        all.removeAll(takeOver.by());
        for (NodeName other : all) {
            voters.ask(other, takeOver.claimed()).ifPresent(question -> {
                takeOver.questions().add(question);
                asked.put(question, new Question(takeOver, other));
            });
        }
    }

    /// Asks the nodes again that have not answered; to be called every second.
    public void askAgain() {
        open.values().forEach(this::ask);
    }

    /// Notes a peer's record. A voter reports an earlier take-over of the child before it confirms this node's.
    public void noteRival(Entry reported) {
        TakeOver takeOver = open.get(reported.key());
        if (takeOver != null
                && reported.claim().follows(takeOver.orphan().claim())
                && !reported.hasOwnerOf(takeOver.claimed())) {
            takeOver.rivals().add(Owner.of(reported));
        }
    }

    /// Notes an answer.
    ///
    /// @return the child that the answer is about; empty if it does not belong to a take-over
    public Optional<Payload> confirm(Token question) {
        Optional<Question> answered = Optional.ofNullable(asked.remove(question));
        answered.ifPresent(one -> one.about().by().add(one.to()));
        return answered.map(one -> one.about().claimed().key());
    }

    public Optional<TakeOver> get(Payload key) {
        return Optional.ofNullable(open.get(key));
    }

    /// The voters must keep watching these owners, or they could never confirm the take-overs.
    Stream<Owner> formerOwners() {
        return open.values().stream().map(takeOver -> Owner.of(takeOver.orphan()));
    }

    public List<Payload> keys() {
        return List.copyOf(open.keySet());
    }

    public void drop(Payload key) {
        Optional.ofNullable(open.remove(key))
                .ifPresent(takeOver -> takeOver.questions().forEach(asked::remove));
    }
}
