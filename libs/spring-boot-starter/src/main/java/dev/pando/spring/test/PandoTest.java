package dev.pando.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.autoconfigure.OverrideAutoConfiguration;
import org.springframework.boot.test.context.filter.annotation.TypeExcludeFilters;
import org.springframework.test.context.BootstrapWith;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/// A test slice that runs the application's entities in memory, without a database or a network. It needs
/// `pando-entities-testkit` on the test's class path.
///
/// ```java
/// @PandoTest
/// class CounterTest {
///     @Autowired Pando pando;
///
///     @Test
///     void adds() {
///         assertEquals(1, pando.call(new Counter("ada"), new Counter.Add(1)));
///     }
/// }
/// ```
///
/// Of the application's components, only [dev.pando.spring.PandoCustomizer]s are scanned. Provide the beans that
/// handlers need with `@Import` or `@MockitoBean`. Time is real. Tests that share a context share their entities, so
/// give each its own ids. Writes are skipped, unless you add [AutoConfigurePandoDatabase].
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@BootstrapWith(SliceBootstrapper.class)
@ExtendWith(SpringExtension.class)
@OverrideAutoConfiguration(enabled = false)
@TypeExcludeFilters(SliceFilter.class)
@AutoConfigurePando
public @interface PandoTest {

    /// Properties for the test's environment, as `key=value`.
    String[] properties() default {};
}
