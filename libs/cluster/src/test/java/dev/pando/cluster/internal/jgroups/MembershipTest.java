package dev.pando.cluster.internal.jgroups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.MergeData;
import org.jgroups.stack.Protocol;
import org.jgroups.util.MergeId;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MembershipTest {

    private final Address lowest = new UUID(0, 1);
    private final Address self = new UUID(0, 2);
    private final Address higher = new UUID(0, 3);
    private final Address lost = new UUID(0, 4);

    private final List<Message> sent = new ArrayList<>();
    private final ReachableMembers links = new ReachableMembers(_ -> {});
    private final Membership membership =
            new Membership(links, Timeouts.STANDARD, new MergeTimeouts(() -> 0, Timeouts.STANDARD));

    @BeforeEach
    void place() {
        membership.setAddress(self);
        membership.setDownProtocol(new Protocol() {
            @Override
            public Object down(Message message) {
                sent.add(message);
                return message;
            }
        });
    }

    private List<Address> merged(List<Address> one, List<Address> other) {
        Collection<Collection<Address>> groups = List.of(one, other);
        return membership.computeNewMembership(groups);
    }

    @Test
    void aMemberThatReachesAllOthersLeadsAfterItsMerge() {
        assertThat(merged(List.of(lowest), List.of(self, higher))).containsExactly(self, lowest, higher);
    }

    /// It would drop the one that it does not hear, and the next merge would bring that one back, without end.
    @Test
    void aMemberThatHasLostALinkLetsAnotherOneLead() {
        links.heartbeatsMissed(List.of(lost));
        links.unanswered(List.of(lost));

        assertThat(merged(List.of(self), List.of(higher, lost))).first().isEqualTo(higher);

        links.heard(lost);
        assertThat(merged(List.of(self), List.of(higher, lost))).first().isEqualTo(self);
    }

    /// It would take part in no other merge for ten seconds.
    @Test
    void anAnswerToAMergeThatIsOverIsAnsweredWithItsEnd() {
        MergeId merge = MergeId.create(self);

        new Membership.Merges(membership).handleMergeResponse(new MergeData(higher, null, null), merge);

        assertThat(sent).singleElement().satisfies(message -> {
            assertThat(message.getDest()).isEqualTo(higher);
            GMS.GmsHeader header = message.getHeader(membership.getId());
            assertThat(header.getType()).isEqualTo(GMS.GmsHeader.CANCEL_MERGE);
            assertThat(header.getMergeId()).isEqualTo(merge);
        });
    }
}
