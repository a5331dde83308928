package dev.pando.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.JobOptions;
import dev.pando.Pando;
import dev.pando.RegionalEntity;
import dev.pando.core.BackOff;
import dev.pando.core.Step;
import dev.pando.mistakes.component.Welcome;
import dev.pando.shop.Counter;
import dev.pando.sql.SqliteDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("slow")
final class ConfigurationTest {

    private final ApplicationContextRunner application =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(PandoAutoConfiguration.class));

    @Test
    void aMissingDataSourceIsExplained() {
        application.run(context -> {
            FailureAnalysis analysis = analyze(requireNonNull(context.getStartupFailure()));
            assertThat(analysis.getDescription()).contains("Pando needs a DataSource");
            assertThat(analysis.getAction()).contains("spring.datasource.url=jdbc:postgresql:", "pando.enabled=false");
        });
    }

    @Test
    void aMissingUrlIsExplained() {
        application
                .withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class))
                .run(context -> assertThat(analyze(requireNonNull(context.getStartupFailure()))
                                .getDescription())
                        .isEqualTo("Pando needs a DataSource, and spring.datasource.url is not set."));
    }

    @Test
    void severalDataSourcesAreListed() {
        application
                .withBean("orders", DataSource.class, SimpleDriverDataSource::new)
                .withBean("archive", DataSource.class, SimpleDriverDataSource::new)
                .run(context -> {
                    FailureAnalysis analysis = analyze(requireNonNull(context.getStartupFailure()));
                    assertThat(analysis.getDescription()).contains("orders", "archive");
                    assertThat(analysis.getAction()).contains("pando.data-source");
                });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shards=0",
                "call-timeout=-1s",
                "attempts=0",
                "pool-size=-1",
                "expected-nodes=0",
                "events.heartbeat=0s",
                "shard=8",
                "packages=dev.pando.shpo",
                "call-timeout=15",
                "handler-timeout=-1s",
                "handler-timeout=15",
                "idempotency-retention=3600",
                "cache-size=100",
                "events.heartbeat=15",
                "region=",
                "jobs.mail.timeout=15",
                "jobs.mail.atempts=3",
                "regional-data-source=missing",
                "cluster.port=70000"
            })
    void anInvalidPropertyIsNamed(String property) {
        application
                .withBean(DataSource.class, SimpleDriverDataSource::new)
                .withPropertyValues("pando." + property)
                .run(context -> assertThat(context.getStartupFailure())
                        .hasStackTraceContaining("pando." + property.substring(0, property.indexOf('='))));
    }

    @ParameterizedTest
    @CsvSource({"component, Remove @Service", "transactional, Remove @Transactional", "unserializable, Export.database"
    })
    void aWronglyDeclaredTypeIsExplainedWithoutAStackTrace(String mistake, String advice) {
        application
                .withBean(DataSource.class, SimpleDriverDataSource::new)
                .withPropertyValues("pando.packages=dev.pando.mistakes." + mistake)
                .run(context -> assertThat(analyze(requireNonNull(context.getStartupFailure()))
                                .getDescription())
                        .startsWith("Pando cannot start: dev.pando.mistakes.")
                        .contains(advice));
    }

    @Test
    void propertiesSetAllOptionsOfAJob(@TempDir Path folder) {
        ApplicationContextRunner shop = application
                .withBean(DataSource.class, () -> SqliteDatabase.at(folder.resolve("pando.db")))
                .withPropertyValues("pando.packages=dev.pando.shop");
        String[] properties = Stream.of(
                        "attempts=3",
                        "back-off-min=1s",
                        "back-off-max=2s",
                        "timeout=4s",
                        "concurrency=5",
                        "rate=6",
                        "rate-period=7s")
                .map("pando.jobs.mail."::concat)
                .toArray(String[]::new);

        shop.withPropertyValues(properties).run(context -> {
            JobOptions options =
                    context.getBean(Pando.class).runtime().settings().jobs().of("Mail");
            assertThat(options.attempts()).isEqualTo(3);
            assertThat(options.backOff()).isEqualTo(new BackOff(Duration.ofSeconds(1), Duration.ofSeconds(2)));
            assertThat(options.timeout()).hasSeconds(4);
            assertThat(options.concurrency()).hasValue(5);
            assertThat(options.rate()).contains(new JobOptions.Rate(6, Duration.ofSeconds(7)));
        });
        shop.withPropertyValues("pando.jobs.mial.rate=1")
                .run(context -> assertThat(analyze(requireNonNull(context.getStartupFailure()))
                                .getDescription())
                        .contains("pando.jobs.mial", "Mail"));
    }

    /// An earlier build of the application in the package `renamed`.
    record Coupon(String code) implements Entity<Coupon.Redeem, Boolean> {
        record Redeem() implements Ask<Coupon, Void> {}

        @Override
        public Boolean init() {
            return false;
        }

        @Override
        public Step<Boolean> handle(Redeem redeem, Boolean used) {
            return Step.reply(redeem, true);
        }
    }

    @Test
    void aRefusedChangeOfTypesIsExplainedAndItsPropertyHelps(@TempDir Path folder) {
        try (Pando former = Pando.start(folder, Coupon.class)) {
            former.call(new Coupon("spring"), new Coupon.Redeem());
        }
        ApplicationContextRunner renamed = application
                .withBean(DataSource.class, () -> SqliteDatabase.at(folder.resolve("pando.db")))
                .withPropertyValues("pando.packages=dev.pando.mistakes.renamed");

        renamed.run(context -> assertThat(
                        analyze(requireNonNull(context.getStartupFailure())).getDescription())
                .contains("`@WireName(\"Coupon\")` on `Voucher`", "`pando.retire=Coupon`"));
        renamed.withPropertyValues("pando.retire=Coupon")
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void springDoesNotAskForBeansForTheComponentsOfARecord() {
        application
                .withBean(Welcome.class)
                .run(context -> assertThat(analyze(requireNonNull(context.getStartupFailure()))
                                .getDescription())
                        .contains("Welcome is an action, so it cannot be a bean"));
    }

    @Test
    void aCallBeforeAllBeansExistFailsAtOnceAndSaysWhatToDo(@TempDir Path folder) {
        application
                .withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class))
                .withPropertyValues(
                        "spring.datasource.url=" + Instance.sqlite(folder),
                        "pando.cluster.host=127.0.0.1",
                        "pando.packages=dev.pando.shop")
                .withBean(EarlyCaller.class)
                .run(context ->
                        assertThat(context.getStartupFailure()).rootCause().hasMessageContaining("ApplicationRunner"));
    }

    record Visit(String region, String id) implements RegionalEntity<Visit.Count, Long> {
        record Count() implements Ask<Visit, Long> {}

        @Override
        public Long init() {
            return 0L;
        }

        @Override
        public Step<Long> handle(Count count, Long visits) {
            return Step.reply(count, visits + 1, visits + 1);
        }
    }

    @Test
    @Tag("thorough")
    void anInstanceWithARegionalDataSourceStartsWithoutTheSharedDatabase(@TempDir Path folder) {
        application
                .withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class))
                .withBean("shared", DataSource.class, () -> hikari(Instance.sqlite(folder.resolve("missing"))))
                .withBean("frankfurt", DataSource.class, () -> hikari(Instance.sqlite(folder)))
                .withPropertyValues(
                        "pando.region=eu",
                        "pando.zone=eu-a",
                        "pando.data-source=shared",
                        "pando.regional-data-source=frankfurt",
                        "pando.packages=dev.pando.spring")
                .run(context -> {
                    Pando pando = context.getBean(Pando.class);
                    assertThat(pando.cluster().labels()).containsEntry("zone", "eu-a");
                    assertThat(pando.call(new Visit("eu", "ada"), new Visit.Count()))
                            .isOne();
                });
    }

    /// A copy of the pool would bypass the wrapper, and would miss credentials that the pool gets later.
    @Test
    void connectionsComeThroughTheApplicationsWrapperFromItsOwnPool(@TempDir Path folder) {
        var borrowed = new AtomicInteger();
        try (var pool = new HikariDataSource()) {
            pool.setJdbcUrl(Instance.sqlite(folder));
            pool.setMaximumPoolSize(1);
            DataSource wrapper = new DelegatingDataSource(pool) {
                @Override
                public Connection getConnection() throws SQLException {
                    borrowed.incrementAndGet();
                    return super.getConnection();
                }
            };
            application.withBean(DataSource.class, () -> wrapper).run(context -> {
                assertThat(context).hasNotFailed();
                assertThat(borrowed).hasPositiveValue();
                assertThat(pool.getMaximumPoolSize()).isEqualTo(4);
                assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isGreaterThanOrEqualTo(2);
            });
            assertThat(pool.getMaximumPoolSize()).isOne();
        }
    }

    private static DataSource hikari(String url) {
        return DataSourceBuilder.create().url(url).build();
    }

    record EarlyCaller(Pando pando) {
        EarlyCaller {
            pando.call(new Counter("ada"), new Counter.Add(1));
        }
    }

    @Test
    void aDisabledPandoNeedsNoDataSource() {
        application
                .withPropertyValues("pando.enabled=false")
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(Pando.class));
    }

    @Test
    void everyPropertyHasMetadataAndARowInTheReference() throws IOException {
        JsonNode metadata =
                JsonMapper.shared().readTree(Path.of("target/classes/META-INF/spring-configuration-metadata.json"));
        String reference = Files.readString(Path.of("../../docs/reference/configuration.md"), UTF_8);

        assertThat(metadata.path("properties").values())
                .filteredOn(property -> property.path("name").asString().startsWith("pando."))
                .hasSizeGreaterThan(15)
                .allSatisfy(property -> {
                    assertThat(property.path("description").asString(""))
                            .endsWith(".")
                            .doesNotContain("@param");
                    assertThat(reference).contains("`" + property.path("name").asString() + "`");
                });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "com.fasterxml.jackson.databind.ObjectMapper",
                "io.microraft.RaftNode",
                "io.micrometer.prometheusmetrics.PrometheusMeterRegistry"
            })
    void theStarterBringsNoLibraryThatAnApplicationDoesNotNeed(String type) {
        assertThat(ClassUtils.isPresent(type, null)).isFalse();
    }

    private static FailureAnalysis analyze(Throwable failure) {
        return analyze(failure, new DefaultListableBeanFactory());
    }

    /// As `SpringApplication` does.
    static FailureAnalysis analyze(Throwable failure, BeanFactory beans) {
        return SpringFactoriesLoader.forDefaultResourceLocation()
                .load(
                        FailureAnalyzer.class,
                        SpringFactoriesLoader.ArgumentResolver.of(Environment.class, new StandardEnvironment())
                                .and(BeanFactory.class, beans),
                        (_, _, _) -> {})
                .stream()
                .map(analyzer -> analyzer.analyze(failure))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
    }
}
