package dev.pando.bench.entities;

import dev.pando.bench.child.FarNodes;
import dev.pando.bench.entities.EntitiesReport.Figure;
import dev.pando.bench.measure.Callers;
import dev.pando.bench.measure.Waits;
import dev.pando.postgres.DatabaseProxy;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// Measures a [Saga] of Pando, of plain JDBC and of DBOS in alternating turns, each on a pool of 10 connections.
final class Sagas {

    private static final Callers MANY = new Callers(64);
    private static final Callers ONE = new Callers(1);
    private static final Duration ROUND_TRIP = Duration.ofMillis(1);
    private static final double MILLIS_PER_SECOND = 1000;

    /// The compilers share the processors, and need longer for four contenders than for one.
    private static final int WARM_UP_ROUNDS_PER_ROUND = 2;

    private record Series(String name, Saga saga, List<Double> rates, List<Double> millis) {
        Series(String name, Saga saga) {
            this(name, saga, new ArrayList<>(), new ArrayList<>());
        }
    }

    private final AtomicLong orders = new AtomicLong();
    private final EntitiesBench.Settings settings;
    private final Consumer<String> log;

    Sagas(EntitiesBench.Settings settings, Consumer<String> log) {
        this.settings = settings;
        this.log = log;
    }

    List<Figure> measure(Schema schema) throws SQLException, IOException, InterruptedException {
        JdbcSaga.createTables(schema.url(), MANY.count());
        List<Figure> figures = new ArrayList<>(measure(schema, "", WARM_UP_ROUNDS_PER_ROUND * settings.rounds()));
        try (var link = new DatabaseProxy(schema.database(), ROUND_TRIP)) {
            // The code is compiled by now.
            figures.addAll(measure(new Schema(link.url(), schema.name()), ROUND_TRIP.toMillis() + " ms away, ", 2));
        }
        return figures;
    }

    private List<Figure> measure(Schema schema, String distance, int warmUpRounds)
            throws IOException, InterruptedException {
        try (FarNodes far = new FarNodes();
                PandoNode node = new PandoNode(schema.url());
                DbosSaga workflows = new DbosSaga(schema, node.jdbcSaga())) {

            for (int index = 1; index < settings.nodes(); index++) {
                far.start(new EntityJvm.ServePando(schema.url()).command());
            }
            node.awaitBalance(settings.nodes());
            var messages = new Series("messages", new PandoSaga(node.pando(), false));
            var jobs = new Series("jobs", new PandoSaga(node.pando(), true));
            var jdbc = new Series("JDBC", node.jdbcSaga());
            var dbos = new Series("DBOS", workflows);
            alternate(List.of(messages, jobs, jdbc, dbos), warmUpRounds);

            List<Figure> figures = new ArrayList<>();
            for (Series own : List.of(messages, jobs)) {
                String rate = "sagas of " + own.name() + "/s, " + MANY.count() + " callers, " + distance;
                String latency = "ms for a saga of " + own.name() + ", one caller, " + distance;
                figures.add(Figure.besideJdbc(rate + jdbc.name(), own.rates(), jdbc.rates()));
                figures.add(Figure.besideDbos(rate + dbos.name(), own.rates(), dbos.rates()));
                figures.add(Figure.besideJdbc(latency + jdbc.name(), own.millis(), jdbc.millis()));
                figures.add(Figure.besideDbos(latency + dbos.name(), own.millis(), dbos.millis()));
            }
            return figures;
        }
    }

    private void alternate(List<Series> contenders, int warmUpRounds) throws InterruptedException {
        for (int round = 1 - warmUpRounds; round <= settings.rounds(); round++) {
            for (Series series : contenders) {
                double rate = perSecond(MANY, settings.turn(), series.saga());
                double millis =
                        MILLIS_PER_SECOND / perSecond(ONE, settings.turn().dividedBy(2), series.saga());
                log.accept(String.format(
                        Locale.ROOT,
                        "sagas, %s: %s %,.0f/s, and %.1f ms alone",
                        round > 0 ? "round " + round : "warm-up",
                        series.name(),
                        rate,
                        millis));
                if (round > 0) {
                    series.rates().add(rate);
                    series.millis().add(millis);
                }
            }
        }
    }

    private double perSecond(Callers callers, Duration time, Saga saga) throws InterruptedException {
        return callers.perSecond(
                time,
                caller -> Waits.check("the steps of a saga", Saga.STEPS, saga.run(orders.incrementAndGet(), caller)));
    }
}
