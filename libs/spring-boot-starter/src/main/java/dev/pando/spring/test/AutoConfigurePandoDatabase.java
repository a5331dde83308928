package dev.pando.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/// Runs the entities of a test on a database, so that their writes and the [dev.pando.Outbox] work.
///
/// ```java
/// @PandoTest
/// @AutoConfigurePandoDatabase
/// class CustomerTableTest {
///     @Autowired JdbcClient jdbc;
/// }
/// ```
///
/// The database is a temporary SQLite file, unless the test has a `@ServiceConnection` or a `DataSource` bean, or sets
/// `spring.datasource.url` in its `properties` or a `@DynamicPropertySource`. The test gets the application's
/// migrations, transactions, `JdbcClient` and Spring Data repositories. Nothing is rolled back after a test.
///
/// It includes [AutoConfigurePando], so it also works with other slices. Schedules do not run.
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@AutoConfigurePando
@ImportAutoConfiguration
public @interface AutoConfigurePandoDatabase {}
