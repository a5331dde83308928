package dev.pando.club;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;

class Reception {

    record Joined(String id) {}

    private final Members members;
    private final ApplicationEventPublisher events;
    private final Queue<String> heard = new ConcurrentLinkedQueue<>();

    Reception(Members members, ApplicationEventPublisher events) {
        this.members = members;
        this.events = events;
    }

    /// Leaves the insert to the flush.
    @Transactional
    void join(String id, String email) {
        members.save(new Member(id, email));
        events.publishEvent(new Joined(id));
    }

    @TransactionalEventListener
    void committed(Joined event) {
        heard.add(event.id() + (members.existsById(event.id()) ? " committed" : " is not visible"));
    }

    @TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
    void rolledBack(Joined event) {
        heard.add(event.id() + " rolled back");
    }

    List<String> heardOf(String id) {
        return heard.stream().filter(line -> line.startsWith(id + " ")).toList();
    }
}
