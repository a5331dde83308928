package dev.pando.spring.internal.schedule;

import java.time.Instant;
import java.util.function.Consumer;

/// A scheduled method.
///
/// @param type the class of its bean
/// @param work gets the due time
record ScheduledJob(String name, String type, Timetable timetable, Consumer<Instant> work) {}
