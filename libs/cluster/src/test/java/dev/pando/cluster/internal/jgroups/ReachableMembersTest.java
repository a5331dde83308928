package dev.pando.cluster.internal.jgroups;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jgroups.Address;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReachableMembersTest {

    private final Address self = UUID.randomUUID();
    private final Address near = UUID.randomUUID();
    private final Address far = UUID.randomUUID();
    private final List<Address> all = List.of(near, self, far);

    private final List<Address> renewed = new ArrayList<>();
    private final List<List<Address>> told = new ArrayList<>();
    private final ReachableMembers links = new ReachableMembers(renewed::add);

    @BeforeEach
    void meet() {
        links.onChange(told::add);
        links.viewInstalled(all);
    }

    private void lose(Address member) {
        links.heartbeatsMissed(List.of(member));
        links.unanswered(List.of(member));
        links.unanswered(List.of(member));
    }

    @Test
    void aMemberIsLostWhenItMissesHeartbeatsAndLeavesTwoQuestionsUnanswered() {
        links.heartbeatsMissed(List.of(far));
        links.unanswered(List.of(far));
        assertThat(told).containsExactly(all);

        links.unanswered(List.of(far));

        assertThat(told).containsExactly(all, List.of(near, self));
        assertThat(renewed).containsExactly(far, far);
    }

    /// As that of a busy one, whose heartbeats are late.
    @Test
    void anyMessageKeepsAMember() {
        for (int i = 0; i < 3; i++) {
            links.heartbeatsMissed(List.of(far));
            links.unanswered(List.of(far));
            links.heard(far);
        }

        assertThat(told).containsExactly(all);
        assertThat(links.missesAny()).isFalse();
    }

    /// The thread that reads from a member asks for each message, and a lost member stays silent for ever.
    @Test
    void messagesOfOtherMembersDoNotWaitWhileALossIsHandled() {
        links.onChange(heard -> {
            assertThat(CompletableFuture.runAsync(() -> links.heard(near))).succeedsWithin(Duration.ofSeconds(20));
            told.add(heard);
        });

        lose(far);

        assertThat(told).containsExactly(all, List.of(near, self));
    }

    @Test
    void aLostMemberIsBackWithItsFirstMessage() {
        lose(far);

        links.heard(near);
        assertThat(told).hasSize(2);
        links.heard(far);

        assertThat(told).containsExactly(all, List.of(near, self), all);
    }

    /// Others who hear both bring it back into the view of the group.
    @Test
    void aNewViewDoesNotBringALostMemberBack() {
        lose(far);
        links.viewInstalled(List.of(near, self));
        assertThat(links.missesAnyOf(List.of(far))).isTrue();

        links.viewInstalled(all);

        assertThat(told).last().isEqualTo(List.of(near, self));
    }

    /// The end of its connections tells that at once.
    @Test
    void aCrashedMemberIsLeftToTheGroup() {
        links.unanswered(List.of(far));
        links.unanswered(List.of(far));

        assertThat(told).containsExactly(all);
        assertThat(links.missesAny()).isFalse();
    }
}
