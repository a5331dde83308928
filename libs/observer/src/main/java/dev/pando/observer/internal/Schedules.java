package dev.pando.observer.internal;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The application's schedules, for the console. The Spring Boot starter adds them to the resources of the node.
@FunctionalInterface
public interface Schedules {

    /// The kind of the entities behind schedules, whose requests are not the application's.
    String KIND = "PandoSchedule";

    /// A schedule as of now.
    ///
    /// @param problem also says why its last run is unknown
    record Schedule(
            String name, String timetable, Optional<Run> last, Optional<Instant> next, Optional<String> problem) {}

    /// A run that has started.
    ///
    /// @param status `running`, `succeeded`, `failed` or `abandoned`
    record Run(Instant due, String node, String status) {}

    /// Returns within about 3 seconds, also if a schedule does not answer.
    List<Schedule> all();
}
