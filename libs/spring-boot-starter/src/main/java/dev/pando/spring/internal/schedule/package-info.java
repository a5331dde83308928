/// Runs [dev.pando.spring.ClusterScheduled] methods. [dev.pando.spring.internal.schedule.PandoSchedule] has the
/// design.
@NullMarked
package dev.pando.spring.internal.schedule;

import org.jspecify.annotations.NullMarked;
