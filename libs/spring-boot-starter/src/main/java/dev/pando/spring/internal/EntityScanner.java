package dev.pando.spring.internal;

import dev.pando.Entity;
import dev.pando.Job;
import dev.pando.spring.internal.schedule.PandoSchedule;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Finds an application's entities, actions and jobs, and refuses those that are written as if they were beans.
final class EntityScanner {

    private EntityScanner() {}

    static Class<?>[] scan(ApplicationClasses application) {
        SortedSet<Class<?>> types = new TreeSet<>(Comparator.comparing(Class::getName));
        types.addAll(application.stored());
        // Also without a schedule: this node may get the entity of one that a newer instance has.
        types.add(PandoSchedule.class);
        types.forEach(EntityScanner::refuseBeanAnnotations);
        return types.toArray(Class<?>[]::new);
    }

    /// Spring would ignore them silently, so a handler would run without the transaction or the check it declares.
    private static void refuseBeanAnnotations(Class<?> type) {
        List<String> annotations = BeanAnnotations.on(type);
        if (!annotations.isEmpty()) {
            throw new IllegalArgumentException(notABean(type) + " Remove " + annotations.getFirst() + ".");
        }
    }

    static String notABean(Class<?> type) {
        String work = Job.class.isAssignableFrom(type) ? "a job" : "an action";
        return type.getName() + " is " + (Entity.class.isAssignableFrom(type) ? "an entity" : work)
                + ", so it cannot be a bean: Pando finds it by scanning and creates its instances. Put code that"
                + " needs Spring into a bean, and get that with Self.resource.";
    }
}
