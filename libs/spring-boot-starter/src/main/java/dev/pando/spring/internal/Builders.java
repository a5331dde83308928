package dev.pando.spring.internal;

import dev.pando.Pando;
import dev.pando.core.ExitReason;
import dev.pando.core.Resources;
import dev.pando.spring.PandoCustomizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;

/// Makes the [Pando.Builder] of an application context, for a real node and for the test slice alike.
public final class Builders {

    private static final List<String> PROPERTIES_WITH_UNIT = List.of(
            "pando.call-timeout",
            "pando.handler-timeout",
            "pando.idle-timeout",
            "pando.job-shutdown-timeout",
            "pando.cache-size",
            "pando.idempotency-retention",
            "pando.cluster.failure-timeout",
            "pando.cluster.cross-region-failure-timeout",
            "pando.events.heartbeat",
            "pando.events.presence-heartbeat");

    private Builders() {}

    public static Pando.Builder of(
            ApplicationContext context, PandoProperties properties, Consumer<ExitReason> onFailure) {
        var cluster = new ClusterSettings(context, properties);
        cluster.warnOfIgnoredCookie();
        Class<?>[] types = EntityScanner.scan(ApplicationClasses.of(context));
        Pando.Builder builder = Pando.builder(types)
                .resources(beans(context))
                // Spring's hook closes the node, once the requests have drained.
                .shutdownHook(false)
                .deferEntities()
                .onFailure(onFailure);
        set("name", properties.name(), builder::name);
        set("node-name", properties.nodeName(), builder::nodeName);
        set("expected-nodes", properties.expectedNodes(), builder::expectedNodes);
        set("region", properties.region(), builder::region);
        set("zone", properties.zone(), builder::zone);
        set("schema", properties.schema(), builder::schema);
        set("pool-size", properties.poolSize(), builder::reservedConnections);
        set("shards", properties.shards(), builder::shards);
        set("call-timeout", properties.callTimeout(), builder::callTimeout);
        set("handler-timeout", properties.handlerTimeout(), builder::handlerTimeout);
        set("idle-timeout", properties.idleTimeout(), builder::idleTimeout);
        set("cache-size", properties.cacheSize(), size -> builder.cacheBytes(size.toBytes()));
        set("idempotency-retention", properties.idempotencyRetention(), builder::idempotencyRetention);
        set("attempts", properties.attempts(), builder::attempts);
        set("job-shutdown-timeout", properties.jobShutdownTimeout(), builder::jobShutdownTimeout);
        properties
                .jobs()
                .forEach((key, job) ->
                        set("jobs." + key, job, _ -> builder.job(JobProperties.classOf(key, types), job::applyTo)));
        set("retire", properties.retire(), names -> names.forEach(builder::retire));
        builder.drainOutdatedNodes(properties.drainOutdatedNodes());
        builder.cluster(cluster::applyTo);
        context.getBeanProvider(PandoCustomizer.class).orderedStream().forEach(one -> one.customize(builder));
        return builder;
    }

    /// Lets `Self.resource` find the beans.
    public static Resources beans(ApplicationContext context) {
        return Resources.from(type -> resource(context, type));
    }

    /// The context is no bean, but Spring injects it as the `ApplicationEventPublisher` or the `ResourceLoader`.
    private static Optional<?> resource(ApplicationContext context, Class<?> type) {
        return Optional.<Object>ofNullable(context.getBeanProvider(type).getIfAvailable())
                .or(() -> Optional.of(context).filter(type::isInstance));
    }

    /// Spring reads a bare number as milliseconds or bytes, so `call-timeout=15` would fail every call, and
    /// `idempotency-retention=3600` would silently apply repeated requests twice.
    static void requireUnits(Environment environment, Set<String> jobs) {
        List<String> properties = new ArrayList<>(PROPERTIES_WITH_UNIT);
        jobs.forEach(
                job -> JobProperties.WITH_UNIT.forEach(option -> properties.add("pando.jobs." + job + "." + option)));
        Binder binder = Binder.get(environment);
        for (String property : properties) {
            binder.bind(ConfigurationPropertyName.adapt(property, '.'), Bindable.of(String.class))
                    .ifBound(value -> {
                        if (PropertyBlock.BARE_NUMBER.matcher(value.strip()).matches()) {
                            throw new InvalidConfigurationPropertyValueException(
                                    property,
                                    value,
                                    "The number has no unit. Add one, as in 500ms, 15s, 24h or 100MB.");
                        }
                    });
        }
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
