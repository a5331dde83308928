package dev.pando.spring.internal;

import static java.util.Objects.requireNonNull;

import dev.pando.Action;
import dev.pando.Entity;
import dev.pando.Job;
import dev.pando.spring.internal.schedule.PandoSchedule;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.ClassUtils;

/// Finds an application's entities, actions and jobs, and refuses those that are written as if they were beans.
final class EntityScanner {

    /// Annotations that Spring applies only to beans. They are given by name, because most are optional.
    private static final List<String> BEAN_ANNOTATIONS = List.of(
            "org.springframework.stereotype.Component",
            "org.springframework.beans.factory.annotation.Autowired",
            "org.springframework.beans.factory.annotation.Value",
            "org.springframework.cache.annotation.Cacheable",
            "org.springframework.context.event.EventListener",
            "org.springframework.scheduling.annotation.Async",
            "org.springframework.scheduling.annotation.Scheduled",
            "org.springframework.security.access.prepost.PreAuthorize",
            "org.springframework.transaction.annotation.Transactional",
            "jakarta.transaction.Transactional",
            "dev.pando.spring.ClusterScheduled");

    private EntityScanner() {}

    /// Loads through the context's class loader, which devtools replaces at each restart.
    static Class<?>[] scan(ApplicationContext context, List<String> morePackages) {
        var scanner = new ClassPathScanningCandidateComponentProvider(false, context.getEnvironment());
        scanner.setResourceLoader(context);
        scanner.addIncludeFilter(new AssignableTypeFilter(Entity.class));
        scanner.addIncludeFilter(new AssignableTypeFilter(Action.class));
        scanner.addIncludeFilter(new AssignableTypeFilter(Job.class));
        SortedSet<String> names = new TreeSet<>();
        // Also without a schedule: this node may get the entity of one that a newer instance has.
        names.add(PandoSchedule.class.getName());
        for (String name : morePackages) {
            List<String> found = classNames(scanner, name);
            if (found.isEmpty()) {
                throw new InvalidConfigurationPropertyValueException(
                        "pando.packages",
                        String.join(",", morePackages),
                        "The package '" + name + "' has no entity and no action. Correct or remove it.");
            }
            names.addAll(found);
        }
        if (AutoConfigurationPackages.has(context.getAutowireCapableBeanFactory())) {
            for (String name : AutoConfigurationPackages.get(context.getAutowireCapableBeanFactory())) {
                names.addAll(classNames(scanner, name));
            }
        }
        List<Class<?>> types = new ArrayList<>();
        for (String name : names) {
            Class<?> type = ClassUtils.resolveClassName(name, context.getClassLoader());
            refuseBeanAnnotations(type);
            types.add(type);
        }
        return types.toArray(Class<?>[]::new);
    }

    private static List<String> classNames(ClassPathScanningCandidateComponentProvider scanner, String inPackage) {
        return scanner.findCandidateComponents(inPackage).stream()
                .map(found -> requireNonNull(found.getBeanClassName()))
                .toList();
    }

    /// Spring would ignore them silently, so a handler would run without the transaction or the check it declares.
    private static void refuseBeanAnnotations(Class<?> type) {
        List<AnnotatedElement> elements = new ArrayList<>(List.of(type.getDeclaredMethods()));
        elements.add(type);
        for (AnnotatedElement element : elements) {
            MergedAnnotations annotations = MergedAnnotations.from(element);
            for (String name : BEAN_ANNOTATIONS) {
                if (annotations.isPresent(name)) {
                    String written = annotations.get(name).getRoot().getType().getSimpleName();
                    throw new IllegalArgumentException(notABean(type) + " Remove @" + written + ".");
                }
            }
        }
    }

    static String notABean(Class<?> type) {
        String work = Job.class.isAssignableFrom(type) ? "a job" : "an action";
        return type.getName() + " is " + (Entity.class.isAssignableFrom(type) ? "an entity" : work)
                + ", so it cannot be a bean: Pando finds it by scanning and creates its instances. Put code that"
                + " needs Spring into a bean, and get that with Self.resource.";
    }
}
