package dev.pando.spring;

import static dev.pando.spring.StartWarningsTest.warnings;
import static dev.pando.spring.SupervisedBeansTest.analysis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.topics.Topics;
import dev.pando.core.ChildSpec;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.Supervisable;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.Placement;
import dev.pando.spring.internal.node.BeanTree;
import dev.pando.spring.internal.node.NoDatabaseAutoConfiguration;
import dev.pando.spring.internal.node.PandoNodeAutoConfiguration;
import dev.pando.spring.internal.node.UnusedJdbcAutoConfiguration;
import dev.pando.spring.test.AutoConfigurePando;
import dev.pando.tills.Till;
import dev.pando.tills.Tills;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import javax.sql.XADataSource;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.mockito.Answers;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.BootstrapUtils;
import org.springframework.test.context.DynamicPropertyRegistrar;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import org.springframework.test.context.support.DynamicPropertyRegistrarBeanInitializer;
import org.springframework.util.ClassUtils;

/// The contexts of users' tests: with mocks, as a slice, and without Pando.
@Tag("slow")
final class TestContextsTest {

    private static final Name NAME = new Name("till");
    private static final ChildSpec SERVER =
            ChildSpec.of("till", new Till("local")).name(NAME);

    private final ApplicationContextRunner withMigrations = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    PandoAutoConfiguration.class,
                    NoDatabaseAutoConfiguration.class,
                    PandoNodeAutoConfiguration.class,
                    UnusedJdbcAutoConfiguration.class,
                    DataSourceAutoConfiguration.class))
            .withPropertyValues("pando.exit-on-failure=false", "pando.shards=2")
            .withPropertyValues("pando.packages=dev.pando.tills");
    private final ApplicationContextRunner application = withMigrations.withClassLoader(new FilteredClassLoader(
            "org.springframework.boot.data",
            "org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration",
            "org.springframework.boot.hibernate"));
    private final ApplicationContextRunner disabled = application.withPropertyValues("pando.enabled=false");
    private final ApplicationContextRunner slice = application.withConfiguration(AutoConfigurations.of(
            ClassUtils.resolveClassName("dev.pando.spring.test.InMemoryPandoAutoConfiguration", null)));

    @ParameterizedTest
    @EnumSource(names = {"RETURNS_DEFAULTS", "RETURNS_DEEP_STUBS", "RETURNS_MOCKS"})
    void mocksAreNeitherStartedNorCalled(Answers answer) {
        DistributedSupervisor supervisor = mock(DistributedSupervisor.class, answer);
        Topics topics = mock(Topics.class, answer);

        application
                .withBean(DistributedSupervisor.class, () -> supervisor)
                .withBean(Topics.class, () -> topics)
                .run(context -> assertThat(context).hasNotFailed());

        verifyNoInteractions(supervisor, topics);
    }

    static final class Spied {
        @Bean
        DistributedSupervisor tills(Cluster cluster) {
            return spy(DistributedSupervisor.of(
                    cluster, "tills", Placement.consistentHash(), id -> ChildSpec.of(id, new Till(id))));
        }
    }

    @Test
    void aSpyAndAMockWithASpecStart() {
        Supervisable stubbed = mock(Supervisable.class);
        when(stubbed.childSpec()).thenReturn(SERVER);

        application
                .withUserConfiguration(Spied.class)
                .withBean(Till.Drawer.class)
                .withBean(Supervisable.class, () -> stubbed)
                .run(context -> {
                    assertThat(add(context)).isOne();
                    assertThat(context.getBean(Node.class).whereis(NAME)).isPresent();
                });
    }

    @Test
    void aDisabledPandoNeedsNoDatabaseEvenWithEntities() {
        disabled.withPropertyValues("pando.packages=dev.pando.shop")
                .run(context -> assertThat(context)
                        .doesNotHaveBean(DataSource.class)
                        .doesNotHaveBean(XADataSource.class)
                        .doesNotHaveBean(Node.class));
    }

    record Repository(DataSource source) {}

    @Test
    void aLostUrlStaysAnErrorWithoutPando() {
        for (ApplicationContextRunner one : List.of(
                disabled.withPropertyValues("spring.datasource.username=shop"),
                disabled.withBean(Repository.class),
                withMigrations.withPropertyValues("pando.enabled=false"))) {
            one.run(context ->
                    assertThat(context).getFailure().hasStackTraceContaining("DataSourceBeanCreationException"));
        }
    }

    @Test
    void aDisabledPandoLeavesTheDataSourceAlsoIfItsUrlComesLate(@TempDir Path folder) {
        String url = Instance.sqlite(folder);

        disabled.withPropertyValues("spring.datasource.url=" + url)
                .run(context -> assertThat(context).hasSingleBean(DataSource.class));
        disabled.withBean(DynamicPropertyRegistrarBeanInitializer.class)
                .withBean(
                        DynamicPropertyRegistrar.class,
                        () -> properties -> properties.add("spring.datasource.url", () -> url))
                .run(context -> assertThat(context).hasSingleBean(DataSource.class));
    }

    @MockitoBean(types = DataSource.class)
    static final class MockedDataSource {}

    @MockitoBean(types = DistributedSupervisor.class)
    static final class MockedSupervisor {}

    @Test
    void aMockedDataSourceKeepsTheJdbcBeansAndAnotherMockNeedsNoUrl() {
        for (ApplicationContextRunner one : withOptionalJdbc()) {
            withMocksOf(MockedDataSource.class, one)
                    .run(context -> assertThat(context).hasSingleBean(JdbcTemplate.class));
            withMocksOf(MockedSupervisor.class, one)
                    .run(context -> assertThat(context).doesNotHaveBean(JdbcTemplate.class));
        }
    }

    @Test
    void lazyInitializationKeepsTheJdbcBeans() {
        for (ApplicationContextRunner one : withOptionalJdbc()) {
            one.withPropertyValues("spring.main.lazy-initialization=true")
                    .withBean(LazyInitializationBeanFactoryPostProcessor.class)
                    .run(context -> assertThat(context).hasSingleBean(JdbcTemplate.class));
        }
    }

    /// Follows the starter, as does each library whose package comes later in the alphabet.
    @AutoConfiguration(after = NoDatabaseAutoConfiguration.class, before = DataSourceAutoConfiguration.class)
    @AutoConfigureOrder(1)
    static final class Library {
        @Bean
        JdbcConnectionDetails details() {
            JdbcConnectionDetails details = mock(JdbcConnectionDetails.class, Answers.CALLS_REAL_METHODS);
            when(details.getJdbcUrl()).thenReturn("jdbc:sqlite::memory:");
            return details;
        }
    }

    @Test
    void theConnectionDetailsOfALibraryKeepTheJdbcBeans() {
        for (ApplicationContextRunner one : withOptionalJdbc()) {
            one.withConfiguration(AutoConfigurations.of(Library.class))
                    .run(context -> assertThat(context).hasSingleBean(JdbcTemplate.class));
        }
    }

    /// The customizer stands for any bean that would need a database outside a test.
    private List<ApplicationContextRunner> withOptionalJdbc() {
        AutoConfigurations jdbc = AutoConfigurations.of(JdbcTemplateAutoConfiguration.class);
        return List.of(
                disabled.withConfiguration(jdbc),
                slice.withConfiguration(jdbc).withBean(PandoCustomizer.class, () -> _ -> {}));
    }

    private static ApplicationContextRunner withMocksOf(Class<?> test, ApplicationContextRunner runner) {
        MergedContextConfiguration configuration =
                BootstrapUtils.resolveTestContextBootstrapper(test).buildMergedContextConfiguration();
        return runner.withInitializer(context ->
                configuration.getContextCustomizers().forEach(one -> one.customizeContext(context, configuration)));
    }

    @Test
    void aSupervisorWithoutPandoIsExplained() {
        assertThat(analysis(disabled.withUserConfiguration(Tills.class)))
                .contains("pando.enabled=false", "@MockitoBean", "@AutoConfigurePando");
    }

    @Test
    void aSliceSupervisesWithoutADatabase() {
        slice.withUserConfiguration(Tills.class)
                .run(context -> assertThat(add(context)).isOne());
    }

    @Test
    void aSliceFailsAsItsApplicationWithADatabaseDoes(@TempDir Path folder) {
        ApplicationContextRunner tills = slice.withUserConfiguration(Tills.class)
                .withPropertyValues("spring.datasource.url=" + Instance.sqlite(folder));

        assertThat(analysis(tills)).contains("pando.supervise-beans=true");
        tills.withPropertyValues("pando.data-source=none")
                .run(context -> assertThat(add(context)).isOne());
    }

    @Test
    void aSliceThatStartsWithoutSupervisionOnlyWarns() {
        ApplicationContextRunner local = slice.withBean("till", ChildSpec.class, () -> SERVER);

        local.run(
                context -> assertThat(context).hasSingleBean(Supervisable.class).doesNotHaveBean(BeanTree.class));
        assertThat(warnings(local)).anyMatch(line -> line.contains("does not start the beans [till]"));
        assertThat(warnings(local.withPropertyValues("pando.supervise-beans=false")))
                .noneMatch(line -> line.contains("does not start"));
    }

    static final class Majority {
        @Bean
        DistributedSupervisor tills(Cluster cluster) {
            return DistributedSupervisor.of(cluster, "tills", Placement.quorum("a", "b", "c"));
        }
    }

    @Test
    void aSliceWarnsOfAQuorumWithoutAMajority() {
        assertThat(warnings(slice.withUserConfiguration(Majority.class)))
                .anyMatch(line -> line.contains("its only voter"));
    }

    @Nested
    @SpringJUnitConfig(Majority.class)
    @AutoConfigurePando
    @DirtiesContext
    @MockitoBean(types = DistributedSupervisor.class)
    final class SliceWithAMockedSupervisor {
        @Test
        void supervisesNothing(ApplicationContext context) {
            assertThat(context.getBeanNamesForType(BeanTree.class)).isEmpty();
        }
    }

    private static long add(ApplicationContext context) {
        return context.getBean(DistributedSupervisor.class)
                .router()
                .call("ada", new Till.Add(1), Duration.ofSeconds(45));
    }
}
