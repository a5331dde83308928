package dev.pando.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/// Two applications on one database, each with a schedule `cleanup`.
@Tag("slow")
final class TwoApplicationsTest {

    static final class Orders {
        @ClusterScheduled(name = "cleanup", every = "1h")
        void cleanUp() {}
    }

    static final class Invoices {
        @ClusterScheduled(name = "cleanup", every = "1h")
        void cleanUp() {}
    }

    @TempDir
    private Path folder;

    @Test
    void theSecondOneIsRefusedWithTheSettingThatSeparatesThem() {
        application("orders", Orders.class).run(orders -> {
            assertThat(orders).hasNotFailed();
            ApplicationContextRunner billing = application("billing", Invoices.class);

            billing.run(refused -> assertThat(refused)
                    .getFailure()
                    .rootCause()
                    .hasMessageContainingAll("'cleanup'", "Orders of the application 'orders'", "pando.name"));
            billing.withPropertyValues("pando.name=billing")
                    .run(separate -> assertThat(separate).hasNotFailed());
        });
    }

    private ApplicationContextRunner application(String name, Class<?> job) {
        return new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(DataSourceAutoConfiguration.class, PandoAutoConfiguration.class))
                .withBean(job)
                .withPropertyValues(
                        "spring.application.name=" + name,
                        "spring.datasource.url=" + Instance.sqlite(folder),
                        "pando.cluster.host=127.0.0.1",
                        "pando.shards=8");
    }
}
