package dev.pando.bench.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The microseconds of processor time that some JVMs and their database have taken.
///
/// @param jvms without their JIT compilers on Linux, and with them elsewhere
/// @param database 0 unless it is a PostgreSQL server on this machine
public record ProcessorTime(double jvms, double compilers, double database) {

    /// The positions of `cutime` and `cstime` in `/proc/PID/stat`, which count ticks of 10 ms.
    private static final List<Integer> CHILD_TIMES = List.of(15, 16);

    private static final double TICK_MICROS = 10_000;

    /// The time since the processes have started.
    public static ProcessorTime of(List<ProcessHandle> jvms, Optional<ProcessHandle> postgres) {
        double compilers =
                jvms.stream().mapToDouble(ProcessorTime::compilerMicros).sum();
        double database = micros(postgres.stream().flatMap(ProcessHandle::children))
                + postgres.map(ProcessorTime::microsOfEndedChildren).orElse(0.0);
        return new ProcessorTime(micros(jvms.stream()) - compilers, compilers, database);
    }

    /// The main process of the PostgreSQL server behind a connection; empty if it is on another machine.
    public static Optional<ProcessHandle> postgres(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select pg_backend_pid()")) {
            row.next();
            return ProcessHandle.of(row.getLong(1))
                    .flatMap(ProcessHandle::parent)
                    .filter(server -> server.info().command().orElse("").endsWith("postgres"));
        }
    }

    /// The time since an earlier reading, divided by a number of operations.
    public ProcessorTime since(ProcessorTime before, double operations) {
        return new ProcessorTime(
                (jvms - before.jvms) / operations,
                (compilers - before.compilers) / operations,
                (database - before.database) / operations);
    }

    private static double micros(Stream<ProcessHandle> processes) {
        return processes
                .mapToDouble(process ->
                        process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos() / 1e3)
                .sum();
    }

    /// Without it, the end of an autovacuum would subtract its time.
    private static double microsOfEndedChildren(ProcessHandle parent) {
        try {
            String[] fields =
                    Files.readString(Path.of("/proc/" + parent.pid() + "/stat")).split(" ", -1);
            return CHILD_TIMES.stream()
                            .mapToLong(at -> Long.parseLong(fields[at]))
                            .sum()
                    * TICK_MICROS;
        } catch (IOException _) {
            // Only Linux has this file.
            return 0;
        }
    }

    private static double compilerMicros(ProcessHandle jvm) {
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + jvm.pid() + "/task"))) {
            return threads.mapToDouble(ProcessorTime::microsIfCompiler).sum();
        } catch (IOException _) {
            // Only Linux has this folder.
            return 0;
        }
    }

    private static double microsIfCompiler(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).contains(" Compiler")
                    ? Long.parseLong(Files.readString(thread.resolve("schedstat"))
                                    .split(" ", -1)[0])
                            / 1e3
                    : 0;
        } catch (IOException _) {
            // The thread has ended.
            return 0;
        }
    }
}
