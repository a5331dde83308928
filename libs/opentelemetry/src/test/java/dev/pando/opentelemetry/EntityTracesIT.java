package dev.pando.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Job;
import dev.pando.Pando;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.tools.Poll;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.MDC;

/// Traces continue through the stored messages, jobs and timers of entities.
@Timeout(120)
final class EntityTracesIT {

    /// What a log line of the user's code would carry.
    record Line(String node, Map<String, String> mdc) {}

    record Outside(List<Line> lines, Semaphore provider) {
        static void log() {
            Self.resource(Outside.class).lines().add(new Line(Self.node().name().name(), MDC.getCopyOfContextMap()));
        }
    }

    record Order(int id) implements Entity<Order.Request, Integer> {
        sealed interface Request {}

        record Place(int account) implements Request, Ask<Order, Void> {}

        record Tick(int left) implements Request, Ask<Order, Void> {}

        record Where() implements Request, Ask<Order, String> {}

        record Cancel() implements Request, Ask<Order, Void> {}

        record Refund() implements Job<Tick> {
            @Override
            public Tick run(String id) throws IOException {
                throw new IOException("declined");
            }

            @Override
            public Tick failed(String error) {
                Outside.log();
                return new Tick(0);
            }
        }

        @Override
        public Integer init() {
            return 0;
        }

        @Override
        public Step<Integer> handle(Request request, Integer count) {
            switch (request) {
                case Where where -> {
                    return Step.reply(where, Self.node().name().name(), count);
                }
                case Place(int account) -> effects().send(new Account(account), new Account.Pay());
                case Tick(int left) when left > 0 -> effects().setTimer("tick", Duration.ZERO, new Tick(left - 1));
                case Tick _ -> {}
                case Cancel _ -> {
                    effects().write(_ -> Outside.log());
                    effects().afterCommit(Outside::log);
                    effects().start(new Refund());
                }
            }
            Outside.log();
            return Step.noReply(count + 1);
        }
    }

    record Account(int id) implements Entity<Account.Command, Boolean> {
        sealed interface Command {}

        record Pay() implements Command, Ask<Account, Void> {}

        record Paid() implements Command {}

        record Locate() implements Command, Ask<Account, String> {}

        record Charge() implements Job<Paid> {
            @Override
            public Paid run(String id) throws InterruptedException {
                Outside.log();
                Self.resource(Outside.class).provider().acquire();
                return new Paid();
            }

            @Override
            public Paid failed(String error) {
                return new Paid();
            }
        }

        @Override
        public Boolean init() {
            return false;
        }

        @Override
        public Step<Boolean> handle(Command request, Boolean paid) {
            if (request instanceof Locate where) {
                return Step.reply(where, Self.node().name().name(), paid);
            }
            Outside.log();
            if (request instanceof Pay) {
                effects().start(new Charge());
            }
            return Step.noReply(request instanceof Paid);
        }
    }

    private final Recorder recorder = new Recorder();
    private final Outside outside = new Outside(new CopyOnWriteArrayList<>(), new Semaphore(0));
    private final List<Pando> nodes = new ArrayList<>();

    @TempDir
    private Path folder;

    private Pando start(String name) {
        nodes.add(Pando.builder(Order.class, Account.class)
                .job(Order.Refund.class, options -> options.attempts(1))
                .nodeName(name)
                .shards(32)
                .resource(outside)
                .jobShutdownTimeout(Duration.ofMillis(1))
                .start(folder));
        return nodes.getLast();
    }

    @AfterEach
    void close() {
        nodes.forEach(Pando::close);
        recorder.close();
    }

    private List<SpanData> spans(String name) {
        return recorder.spans().stream()
                .filter(span -> span.getName().equals(name))
                .toList();
    }

    private static int first(IntPredicate condition) {
        return Poll.value(() -> IntStream.range(0, 200).filter(condition).findFirst(), OptionalInt::isPresent)
                .orElseThrow();
    }

    @Test
    void oneTraceCoversAWebRequestAnOutboxTwoEntitiesAndAJobOnThreeNodesAndAcrossARestart() throws Exception {
        Pando web = start("web");
        start("orders");
        start("accounts");
        int account =
                first(id -> web.call(new Account(id), new Account.Locate()).equals("accounts"));
        var order =
                new Order(first(id -> web.call(new Order(id), new Order.Where()).equals("orders")));

        post(() -> {
            try (Connection connection = web.dataSource().getConnection()) {
                web.outbox(connection).send(order, new Order.Place(account));
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        });
        Poll.until("the job runs", outside.provider()::hasQueuedThreads);
        nodes.forEach(Pando::close);
        outside.provider().release();
        start("restarted");
        Poll.until("the outcome is handled", () -> spans("process Account").size() == 2);

        assertThat(recorder.way(spans("process Account").getLast()))
                .containsExactly(
                        "SERVER POST /orders",
                        "CONSUMER process Order",
                        "CONSUMER process Account",
                        "CONSUMER process Account");
        assertThat(spans("process Charge"))
                .extracting(span -> span.getStatus().getStatusCode())
                .contains(StatusCode.ERROR)
                .endsWith(StatusCode.UNSET);
        String trace = spans("POST /orders").getFirst().getTraceId();
        assertThat(recorder.spans()).extracting(SpanData::getTraceId).containsOnly(trace);
        assertThat(outside.lines())
                .extracting(Line::node)
                .startsWith("orders", "accounts")
                .endsWith("restarted");
        assertThat(outside.lines())
                .extracting(line -> line.mdc().get("pando.trace"))
                .containsOnly(trace);
        assertThat(outside.lines().getFirst().mdc())
                .containsEntry("pando.kind", "Order")
                .containsEntry("pando.id", Integer.toString(order.id()));
    }

    private void post(Runnable controller) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/orders", exchange -> {
            try (exchange) {
                recorder.request("POST /orders", controller);
                exchange.sendResponseHeaders(204, -1);
            }
        });
        server.start();
        try {
            URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/orders")
                    .toURL()
                    .openStream()
                    .close();
        } finally {
            server.stop(0);
        }
    }

    @Test
    void callsAndOneWayRequestsContinueTheTracesOfTheirOwnCallers() {
        Pando pando = start("n");

        recorder.request("call", () -> pando.call(new Order(1), new Order.Tick(0)));
        recorder.request(
                "async", () -> pando.callAsync(new Order(1), new Order.Tick(0)).join());
        recorder.request("first", () -> pando.send(new Order(1), new Order.Tick(0)));
        pando.send(new Order(1), new Order.Tick(0));
        recorder.request("second", () -> pando.send(new Order(1), new Order.Tick(0)));
        pando.call(new Order(1), new Order.Tick(0));

        String method = "dev.pando.opentelemetry.EntityTracesIT.Order/Tick";
        assertThat(recorder.ways())
                .hasSize(10)
                .contains(
                        List.of("SERVER call", "CLIENT " + method, "SERVER " + method),
                        List.of("SERVER async", "CLIENT " + method, "SERVER " + method),
                        List.of("SERVER first", "CONSUMER process Order"),
                        List.of("SERVER second", "CONSUMER process Order"));
        assertThat(outside.lines().getLast().mdc()).isEqualTo(Map.of("pando.kind", "Order", "pando.id", "1"));
    }

    @Test
    void theLogLinesOfWritesOfAfterCommitCodeAndOfAFailedJobAreMarkedToo() {
        Pando pando = start("n");

        recorder.request("cancel", () -> pando.call(new Order(1), new Order.Cancel()));

        Poll.until("two handlers and the three others", () -> outside.lines().size() == 5);
        String trace = spans("cancel").getFirst().getTraceId();
        assertThat(outside.lines())
                .extracting(Line::mdc)
                .containsOnly(Map.of("pando.kind", "Order", "pando.id", "1", "pando.trace", trace));
    }

    @Test
    void eachTimerBeginsATraceThatLinksToItsOrigin() {
        Pando pando = start("n");

        recorder.request("start", () -> pando.call(new Order(1), new Order.Tick(3)));
        Poll.until("three timers", () -> spans("process Order").size() == 3);

        SpanData origin = recorder.spans().getFirst();
        for (SpanData timer : spans("process Order")) {
            assertThat(timer.getTraceId()).isNotEqualTo(origin.getTraceId());
            assertThat(timer.getLinks())
                    .extracting(link -> link.getSpanContext().getSpanId())
                    .containsExactly(origin.getSpanId());
            origin = timer;
        }
    }
}
