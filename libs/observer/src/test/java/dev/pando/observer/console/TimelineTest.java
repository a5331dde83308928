package dev.pando.observer.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.NodeName;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TimelineTest {

    private static final NodeName A = NodeName.of("a");
    private static final long SECOND = 1_000_000_000L;

    private final Timeline timeline = new Timeline(100);

    private static Event event(Event.Kind kind, String text, int count) {
        return Event.of(Instant.EPOCH, A, kind, "carts", text, count);
    }

    @Test
    void likeEventsOfOneMomentAreOneAndOthersKeepTheirOrder() {
        timeline.add(event(Event.Kind.CHILD_STARTED, "started", 3));
        timeline.add(event(Event.Kind.NODE_DOWN, "lost", 1));
        timeline.add(event(Event.Kind.CHILD_STARTED, "started", 4));

        timeline.publish(0);

        assertThat(timeline.last()).extracting(Event::text).containsExactly("started", "lost");
        assertThat(timeline.last()).extracting(Event::count).containsExactly(7, 1);
        assertThat(timeline.last()).extracting(Event::id).containsExactly(101L, 102L);
    }

    @Test
    void moreOfTheSameIsGatheredForAWhileAndNothingIsLost() {
        for (int second = 0; second < 25; second++) {
            timeline.add(event(Event.Kind.CHILD_STARTED, "started", 100));
            timeline.publish(second * SECOND);
        }
        timeline.publish(40 * SECOND);

        assertThat(timeline.last()).extracting(Event::count).containsExactly(100, 1_000, 1_000, 400);
    }

    @Test
    void eventsWithoutAReaderAreReportedInOrder() {
        Event lost = event(Event.Kind.NODE_DOWN, "lost", 1);
        Event again = Event.of(Instant.EPOCH.plusSeconds(60), A, lost.kind(), lost.subject(), lost.text(), 1);
        Event moved = Event.of(Instant.EPOCH.plusSeconds(1), A, Event.Kind.CHILD_MOVED, "carts", "moved", 9);
        timeline.add(lost);
        timeline.add(again);
        timeline.add(moved);

        timeline.publish(0);

        assertThat(timeline.last()).extracting(Event::text).containsExactly("lost", "moved", "lost");
        assertThat(timeline.last()).extracting(Event::count).containsExactly(1, 9, 1);
    }

    @Test
    void floodsOfRoutineEventsAndCrashesDoNotEvictALostNode() {
        timeline.add(event(Event.Kind.NODE_DOWN, "lost", 1));
        for (int i = 0; i < 2 * Timeline.LENGTH_MAX; i++) {
            timeline.add(event(i % 2 == 0 ? Event.Kind.CHILD_STARTED : Event.Kind.PROCESS_CRASHED, "number " + i, 1));
            // Half of them wait, as they do while nobody watches.
            if (i > Timeline.LENGTH_MAX) {
                timeline.publish(i * 10L * SECOND);
            }
        }

        assertThat(timeline.last()).hasSize(Timeline.LENGTH_MAX);
        assertThat(timeline.last().getFirst().text()).isEqualTo("lost");
        assertThat(timeline.last()).extracting(Event::text).contains("number 1998", "number 1999");
    }

    @Test
    void aProblemThatComesBackAtOnceIsNotMergedWithItsFirstTime() {
        List<Event.Kind> kinds = List.of(Event.Kind.PROBLEM, Event.Kind.RESOLVED, Event.Kind.PROBLEM);
        kinds.forEach(kind -> timeline.add(event(kind, "ledger", 1)));

        timeline.publish(0);

        assertThat(timeline.last()).extracting(Event::kind).isEqualTo(kinds);
    }

    @Test
    void theOldestAreForgotten() {
        for (int i = 0; i <= Timeline.LENGTH_MAX; i++) {
            timeline.add(event(Event.Kind.ACTION, "number " + i, 1));
        }
        timeline.publish(0);

        assertThat(timeline.last()).hasSize(Timeline.LENGTH_MAX);
        assertThat(timeline.last().getFirst().text()).isEqualTo("number 1");
    }
}
