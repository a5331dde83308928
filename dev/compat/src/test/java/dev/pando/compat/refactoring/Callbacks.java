package dev.pando.compat.refactoring;

import static java.util.Objects.requireNonNull;

import dev.pando.Entity;
import dev.pando.Job;
import dev.pando.core.Step;
import dev.pando.core.wire.StateMigration;
import java.util.List;

/// The behaviour of generated entities and jobs. It is public because they are in other packages.
public interface Callbacks {

    /// The behaviour of an object's build. Pando also runs migrations outside of a node, so this is no resource.
    static Callbacks of(Object generated) {
        return ((Build) requireNonNull(generated.getClass().getClassLoader())).callbacks();
    }

    Object init(Entity<?, ?> entity);

    Step<Object> handle(Entity<?, ?> entity, Object message, Object state);

    Object run(Job<?> job);

    List<StateMigration<Object>> migrations(Entity<?, ?> entity, boolean ofState);
}
