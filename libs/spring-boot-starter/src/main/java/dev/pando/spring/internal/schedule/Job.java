package dev.pando.spring.internal.schedule;

import java.time.Instant;
import java.util.function.Consumer;

/// A scheduled method.
///
/// @param work gets the due time
record Job(String name, Timetable timetable, Consumer<Instant> work) {}
