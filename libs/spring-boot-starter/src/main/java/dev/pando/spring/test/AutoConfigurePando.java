package dev.pando.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/// Gives another kind of Spring Boot test the in-memory [dev.pando.Pando] of [PandoTest].
///
/// ```java
/// @WebMvcTest
/// @AutoConfigurePando
/// class CounterControllerTest {
///     @Autowired MockMvcTester mvc;
/// }
/// ```
///
/// With `@SpringBootTest` it replaces the real node. [dev.pando.spring.ClusterScheduled] methods do not run: call
/// them.
///
/// In an application without a database, the test also runs the supervisors that it imports, on one node named
/// `test`.
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ImportAutoConfiguration
public @interface AutoConfigurePando {}
