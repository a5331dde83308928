package dev.pando.shop;

import dev.pando.Pando;
import dev.pando.cluster.topics.Topic;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.stereotype.Service;

/// A resource of entities that depends on [Pando] itself, and subscribes while it is created.
@Service
public final class Mailer {

    private final Topic<String> mails;
    private final List<String> sent = new CopyOnWriteArrayList<>();

    Mailer(Pando pando) {
        mails = pando.topic("mails", String.class);
        mails.subscribe(sent::add);
    }

    String sender() {
        return "shop@example.org";
    }

    void send(String text) {
        mails.publish(text);
    }

    public List<String> sent() {
        return sent;
    }
}
