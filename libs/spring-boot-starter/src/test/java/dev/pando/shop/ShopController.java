package dev.pando.shop;

import static org.springframework.web.context.request.RequestAttributes.SCOPE_REQUEST;

import dev.pando.EntityException;
import dev.pando.Pando;
import dev.pando.cluster.topics.Presence;
import dev.pando.cluster.topics.Topic;
import dev.pando.spring.EventStreams;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

@RestController
public final class ShopController {

    public record Sum(long value) {}

    /// Has the shape of Spring's class, without JPA.
    public record EntityManagerHolder(AutoCloseable getEntityManager) {}

    /// `/slow` waits for a permit.
    public final Semaphore gate = new Semaphore(0);

    /// The open ones of `/watch-in-view`.
    public final AtomicInteger entityManagers = new AtomicInteger();

    private final Pando pando;
    private final EventStreams streams;

    ShopController(Pando pando, EventStreams streams) {
        this.pando = pando;
        this.streams = streams;
    }

    @GetMapping("/add/{id}/{n}")
    long add(@PathVariable String id, @PathVariable long n) {
        long sum = pando.call(new Counter(id), new Counter.Add(n));
        sums(id).publish(new Sum(sum));
        return sum;
    }

    /// It sends its answer itself, because Spring Boot's graceful shutdown waits only until the servlet returns.
    @GetMapping("/slow/{id}")
    void slow(@PathVariable String id, HttpServletResponse response) throws InterruptedException, IOException {
        gate.acquire();
        String sum = Long.toString(add(id, 1));
        response.setContentLength(sum.length());
        response.getOutputStream().print(sum);
        response.flushBuffer();
    }

    @GetMapping("/fail/{reason}")
    void fail(@PathVariable EntityException.Reason reason) {
        throw new EntityException(reason, "a secret", null);
    }

    @GetMapping("/blow")
    void blow() {
        pando.node().cast(Fuse.NAME, new Fuse.Blow());
    }

    @GetMapping("/text/{topic}")
    SseEmitter text(@PathVariable String topic) {
        return streams.of(pando.topic(topic, String.class));
    }

    /// Binds an entity manager to the request, as Spring does with `spring.jpa.open-in-view`.
    @GetMapping("/watch-in-view")
    SseEmitter watchInView() {
        entityManagers.incrementAndGet();
        TransactionSynchronizationManager.bindResource(this, new EntityManagerHolder(entityManagers::decrementAndGet));
        RequestContextHolder.currentRequestAttributes()
                .registerDestructionCallback(
                        "unbind", () -> TransactionSynchronizationManager.unbindResource(this), SCOPE_REQUEST);
        return streams.builder().snapshot("open", entityManagers::get).open();
    }

    @GetMapping("/watch/{id}/{user}")
    SseEmitter watch(@PathVariable String id, @PathVariable String user) {
        return streams.builder()
                .snapshot("counter", () -> new Sum(pando.call(new Counter(id), new Counter.Add(0))))
                .topic("sum", sums(id))
                .presence("viewers", viewers(id))
                .track(viewers(id), user, "here")
                .open();
    }

    @GetMapping("/watch-failure/{reason}")
    SseEmitter watchFailure(@PathVariable EntityException.Reason reason) {
        return streams.builder()
                .topic("sum", sums("failure"))
                .snapshot("counter", () -> {
                    throw new EntityException(reason, "a secret", null);
                })
                .open();
    }

    public Topic<Sum> sums(String id) {
        return pando.topic("sums/" + id, Sum.class);
    }

    public Presence<String> viewers(String id) {
        return sums(id).presence(String.class);
    }
}
