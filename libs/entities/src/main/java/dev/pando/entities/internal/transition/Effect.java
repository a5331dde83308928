package dev.pando.entities.internal.transition;

import dev.pando.Action;
import dev.pando.Entity;
import dev.pando.Job;
import dev.pando.sql.internal.entities.Write;
import java.time.Instant;

/// One call of a method of [dev.pando.Effects], before it is serialized.
public sealed interface Effect {

    record Send(Entity<?, ?> receiver, Object message) implements Effect {}

    record SetTimer(String name, Instant due, Object message) implements Effect {}

    record CancelTimer(String name) implements Effect {}

    record SetStateTimeout(Instant due, Object message) implements Effect {}

    record Publish(String topic, Object message) implements Effect {}

    record AfterCommit(Runnable code) implements Effect {}

    record Perform(Action action) implements Effect {}

    record Start(Job<?> job) implements Effect {}

    record RunSql(Write write) implements Effect {}

    record Delete() implements Effect {}
}
