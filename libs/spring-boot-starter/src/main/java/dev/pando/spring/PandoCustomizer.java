package dev.pando.spring;

import dev.pando.Pando;

/// A bean that changes the node's settings, after the `pando.*` properties were applied.
///
/// ```java
/// @Bean
/// PandoCustomizer region() {
///     return builder -> builder.cluster(config -> config.label("region", "eu"));
/// }
/// ```
@FunctionalInterface
public interface PandoCustomizer {

    void customize(Pando.Builder builder);
}
