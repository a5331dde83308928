package dev.pando.bench.entities;

import dev.pando.bench.child.MeasuredJvm;
import dev.pando.bench.child.MeasuredProcess;
import dev.pando.bench.entities.EntitiesReport.Figure;
import dev.pando.bench.measure.ProcessorTime;
import dev.pando.bench.measure.Throughput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The throughput of a cluster whose nodes have one processor each. Needs Linux and `taskset`.
///
/// @param quick with handlers that only add a number
/// @param busy with handlers that compute for [PinnedNode#BUSY_TIME]
public record ScaleOut(Throughput quick, Throughput busy) {

    private static final String ALLOWED_PROCESSORS = "Cpus_allowed_list:";

    /// Starts new nodes on a new schema of a database.
    ///
    /// @param time for how long each of the two rates is measured
    /// @throws IllegalStateException when a node fails, or there are fewer processors than nodes
    public static ScaleOut measure(String database, int nodes, Duration warmUp, Duration time, Consumer<String> log)
            throws SQLException, IOException, InterruptedException {
        List<Integer> processors = processors();
        if (processors.size() < nodes) {
            throw new IllegalStateException(nodes + " nodes need as many processors, but there are only " + processors);
        }
        List<ScaleOut> shares = new ArrayList<>();
        try (Schema schema = Schema.create(database);
                ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<List<ScaleOut>>> results = new ArrayList<>();
            for (int index = 0; index < nodes; index++) {
                var node = new PinnedNode(schema.url(), index, nodes, warmUp.toSeconds(), time.toSeconds());
                List<String> command = new ArrayList<>(node.command("-Xmx512m"));
                command.addAll(1, MeasuredJvm.ONE_PROCESSOR);
                command.addAll(0, List.of("taskset", "-c", processors.get(index).toString()));
                Duration limit = MeasuredProcess.LIMIT.plus(warmUp).plus(time.multipliedBy(3));
                results.add(threads.submit(() -> MeasuredProcess.results(command, ScaleOut.class, limit)));
            }
            for (Future<List<ScaleOut>> result : results) {
                shares.addAll(result.get());
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("a node has failed: " + e.getMessage(), e);
        }
        var all = new ScaleOut(
                together(shares.stream().map(ScaleOut::quick).toList()),
                together(shares.stream().map(ScaleOut::busy).toList()));
        log.accept(nodes + " of one processor: " + all.quick.text());
        log.accept(nodes + " of one processor, busy: " + all.busy.text());
        return all;
    }

    /// The numbers of the processors that this process may use, from a list such as `0-3,8`.
    private static List<Integer> processors() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(line -> line.startsWith(ALLOWED_PROCESSORS))
                .flatMap(line -> Stream.of(
                        line.substring(ALLOWED_PROCESSORS.length()).strip().split(",", -1)))
                .map(range ->
                        Stream.of(range.split("-", -1)).map(Integer::valueOf).toList())
                .flatMap(ends ->
                        IntStream.rangeClosed(ends.getFirst(), ends.getLast()).boxed())
                .toList();
    }

    /// Adds the rates of the nodes, and weights their processor times by them.
    private static Throughput together(List<Throughput> nodes) {
        double rate = sum(nodes, Throughput::perSecond);
        return new Throughput(
                rate,
                nodes.stream().flatMap(node -> node.firstMinute().stream()).reduce(Double::sum),
                new ProcessorTime(
                        sum(nodes, node -> node.each().jvms() * node.perSecond()) / rate,
                        sum(nodes, node -> node.each().compilers() * node.perSecond()) / rate,
                        sum(nodes, node -> node.each().database() * node.perSecond()) / rate));
    }

    private static double sum(List<Throughput> nodes, ToDoubleFunction<Throughput> value) {
        return nodes.stream().mapToDouble(value).sum();
    }

    List<Figure> figures(String nodes) {
        List<Figure> figures = new ArrayList<>(List.of(Figure.of(nodes + ": changes/s", quick.perSecond())));
        quick.firstMinute().ifPresent(rate -> figures.add(Figure.of(nodes + ": in seconds 45 to 60", rate)));
        figures.add(Figure.of(nodes + ": µs of the JVMs for each", quick.each().jvms()));
        figures.add(Figure.of(nodes + ": changes/s of busy handlers", busy.perSecond()));
        return figures;
    }
}
