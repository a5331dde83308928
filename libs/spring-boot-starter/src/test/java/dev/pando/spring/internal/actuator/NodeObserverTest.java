package dev.pando.spring.internal.actuator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.observer.console.Console;
import dev.pando.observer.console.Role;
import dev.pando.observer.http.PathHandler.Request;
import dev.pando.observer.http.Tokens;
import dev.pando.spring.ClusterScheduled;
import dev.pando.spring.PandoAutoConfiguration;
import dev.pando.tools.Poll;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

final class NodeObserverTest {

    static final class Cleanup {
        @ClusterScheduled(name = "cleanup", every = "200ms")
        void run() {}
    }

    @Test
    void theConsoleListsSchedulesWithTheirLastAndNextRun(@TempDir Path folder) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        PandoAutoConfiguration.class,
                        PandoActuatorAutoConfiguration.class,
                        ApplicationAvailabilityAutoConfiguration.class,
                        DataSourceAutoConfiguration.class))
                .withPropertyValues(
                        "spring.datasource.url=jdbc:sqlite:" + folder.resolve("shop.db"),
                        "pando.cluster.host=127.0.0.1",
                        "pando.shards=2",
                        "pando.packages=dev.pando.spring")
                .withBean(Cleanup.class)
                .run(context -> {
                    Console console = context.getBean(NodeObserver.class).console();

                    Poll.eventually(() -> assertThat(application(console))
                            .contains("\"name\":\"cleanup\"", "\"status\":\"succeeded\"", "\"next\":\"")
                            .doesNotContain("null"));
                });
    }

    private static String application(Console console) throws IOException {
        var request = new Request(
                "GET",
                "/api/application",
                "",
                _ -> Optional.empty(),
                InetAddress.getLoopbackAddress(),
                InputStream.nullInputStream());
        var body = new ByteArrayOutputStream();
        console.answer(request, new Tokens.Client<>("ben", Role.READ)).body().writeTo(body);
        return body.toString(UTF_8);
    }
}
