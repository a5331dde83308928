package dev.pando.entities.internal.base;

import dev.pando.Action;
import dev.pando.Job;
import dev.pando.core.wire.WireName;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The classes of jobs and actions that a node knows. Each has a *queue* in the database.
public final class JobClasses {

    private final SortedMap<String, Class<?>> byQueue = new TreeMap<>();

    public static boolean isJobOrAction(Class<?> type) {
        return Job.class.isAssignableFrom(type) || Action.class.isAssignableFrom(type);
    }

    /// The class's serialized name without its package, such as `Order$Charge`. This is a stored format.
    public static String queueOf(Class<?> type) {
        WireName given = type.getAnnotation(WireName.class);
        String name = given == null ? type.getName() : given.value();
        return StoredText.escape(name.substring(name.lastIndexOf('.') + 1));
    }

    public static Class<?> classOf(Object job) {
        return job instanceof Enum<?> constant ? constant.getDeclaringClass() : job.getClass();
    }

    /// Adds a type or its cases, as far as they are jobs or actions.
    ///
    /// @throws IllegalArgumentException if a job would share its queue
    void add(Class<?> type) {
        if (type.isInterface() && type.isSealed()) {
            List.of(type.getPermittedSubclasses()).forEach(this::add);
        } else if (isJobOrAction(type)) {
            Class<?> other = byQueue.put(queueOf(type), type);
            if (other != null
                    && other != type
                    && (Job.class.isAssignableFrom(type) || Job.class.isAssignableFrom(other))) {
                throw new IllegalArgumentException(
                        other.getName() + " and " + type.getName() + " would both be stored as '" + queueOf(type)
                                + "'. Rename the new one, or give it a @WireName");
            }
        }
    }

    public SortedSet<String> queues() {
        return new TreeSet<>(byQueue.keySet());
    }

    public boolean knows(String queue) {
        return byQueue.containsKey(queue);
    }

    public boolean isJob(String queue) {
        return Job.class.isAssignableFrom(byQueue.getOrDefault(queue, Action.class));
    }
}
