package dev.pando.spring.internal;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.pando.Action;
import dev.pando.Entity;
import dev.pando.Pando;
import dev.pando.cluster.ClusterConfig;
import dev.pando.core.ExitReason;
import dev.pando.core.Resources;
import dev.pando.spring.PandoCustomizer;
import dev.pando.spring.internal.schedule.PandoSchedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.ClassUtils;

/// Makes the [Pando.Builder] of an application context, for a real node and for the test slice alike.
public final class Builders {

    private Builders() {}

    public static Pando.Builder of(
            ApplicationContext context, PandoProperties properties, Consumer<ExitReason> onFailure) {
        Pando.Builder builder = Pando.builder(scan(context, properties.packages()))
                .resources(Resources.from(type ->
                        Optional.ofNullable(context.getBeanProvider(type).getIfAvailable())))
                // Spring's hook closes the node, once the requests have drained.
                .shutdownHook(false)
                .deferEntities()
                .onFailure(onFailure);
        set("name", properties.name(), builder::name);
        set("node-name", properties.nodeName(), builder::nodeName);
        set("shards", properties.shards(), builder::shards);
        set("call-timeout", properties.callTimeout(), builder::callTimeout);
        set("idle-timeout", properties.idleTimeout(), builder::idleTimeout);
        set("cache-size", properties.cacheSize(), size -> builder.cacheBytes(size.toBytes()));
        set("idempotency-retention", properties.idempotencyRetention(), builder::idempotencyRetention);
        set("attempts", properties.attempts(), builder::attempts);
        builder.cluster(defaults -> configure(defaults, properties.cluster()));
        context.getBeanProvider(PandoCustomizer.class).orderedStream().forEach(one -> one.customize(builder));
        return builder;
    }

    /// Loads through the context's class loader, which devtools replaces at each restart.
    private static Class<?>[] scan(ApplicationContext context, List<String> morePackages) {
        List<String> packages = new ArrayList<>(morePackages);
        if (AutoConfigurationPackages.has(context.getAutowireCapableBeanFactory())) {
            packages.addAll(AutoConfigurationPackages.get(context.getAutowireCapableBeanFactory()));
        }
        var scanner = new ClassPathScanningCandidateComponentProvider(false, context.getEnvironment());
        scanner.setResourceLoader(context);
        scanner.addIncludeFilter(new AssignableTypeFilter(Entity.class));
        scanner.addIncludeFilter(new AssignableTypeFilter(Action.class));
        SortedSet<String> names = new TreeSet<>();
        // Also without a schedule: this node may get the entity of one that a newer instance has.
        names.add(PandoSchedule.class.getName());
        for (String name : packages) {
            scanner.findCandidateComponents(name).forEach(found -> names.add(requireNonNull(found.getBeanClassName())));
        }
        return names.stream()
                .map(name -> ClassUtils.resolveClassName(name, context.getClassLoader()))
                .toArray(Class<?>[]::new);
    }

    private static ClusterConfig configure(ClusterConfig defaults, PandoProperties.Cluster properties) {
        ClusterConfig config = defaults.listen(
                requireNonNullElse(properties.host(), defaults.host()),
                requireNonNullElse(properties.port(), defaults.port()));
        for (Map.Entry<String, String> label : properties.labels().entrySet()) {
            config = config.label(label.getKey(), label.getValue());
        }
        if (properties.crossRegionFailureTimeout() != null) {
            config = config.crossRegionFailureTimeout(properties.crossRegionFailureTimeout());
        }
        return properties.failureTimeout() == null ? config : config.failureTimeout(properties.failureTimeout());
    }

    /// Spring Boot's report of this exception names the property, and the file and line that set it.
    private static <T> void set(String property, @Nullable T value, Consumer<T> setter) {
        if (value != null) {
            try {
                setter.accept(value);
            } catch (IllegalArgumentException e) {
                throw new InvalidConfigurationPropertyValueException("pando." + property, value, e.getMessage());
            }
        }
    }
}
