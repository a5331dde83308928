/// The clock and the figures of all measurements. Start with [Timing], which runs a [Load] until it is warm and
/// then measures it.
///
/// - What is asked for: [Suite], [Work] and [Row], the lines of the report; [Effort], how long it may take; [Job],
///   both of them as arguments of a virtual machine.
/// - What is timed: [Load] and [Population].
/// - What comes of it: [Timing], [LatencyTiming], [FillTimes], [SizedRow], [Memory]; then a [Sample] for each row,
///   [Findings] of a virtual machine, and [Statistics] of several.
/// - [Waits] has the time limits, and checks that the work was done.
@NullMarked
package dev.pando.bench.measure;

import org.jspecify.annotations.NullMarked;
