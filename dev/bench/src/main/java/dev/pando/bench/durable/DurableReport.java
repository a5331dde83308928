package dev.pando.bench.durable;

import java.util.List;

/// What durable servers reach, and others beside them.
public record DurableReport(List<Database> databases) {

    public DurableReport {
        databases = List.copyOf(databases);
    }

    /// Changes in a second, each confirmed to its caller after the commit.
    ///
    /// @param plain one update for each change, by plain JDBC
    public record Speed(int callers, double pando, double pekko, double plain) {}

    /// Servers that start with their stored states.
    ///
    /// @param seconds until all of them have answered
    /// @param bytes of the heap that each takes when it has nothing to do
    public record Recovery(int servers, double seconds, long bytes) {}

    /// One database.
    public record Database(String name, List<Speed> speeds, Recovery pando, Recovery pekko) {

        public Database {
            speeds = List.copyOf(speeds);
        }
    }
}
