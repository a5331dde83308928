package dev.pando.bench.measure;

import java.util.List;

/// Measures the works of one [Suite] on a [Subject].
public interface Meter {

    Effort effort();

    /// Does the work, and returns a sample for each of its rows.
    List<Sample> measure(Work work) throws Exception;

    default Timing time(Work work, Load load) throws Exception {
        return Timing.of(load, work.operationsMax(), effort());
    }

    /// Times a load that gives one row.
    default List<Sample> time(Row row, Load load) throws Exception {
        return List.of(time(row.work(), load).sample(row));
    }

    default IllegalArgumentException foreign(Work work) {
        return new IllegalArgumentException(work + " belongs to the suite " + work.suite());
    }
}
