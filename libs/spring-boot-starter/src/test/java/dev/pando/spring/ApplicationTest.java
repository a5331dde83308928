package dev.pando.spring;

import static dev.pando.spring.Instance.as;
import static dev.pando.spring.Instance.send;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.Pando;
import dev.pando.cluster.internal.TopicAccess;
import dev.pando.shop.Counter;
import dev.pando.shop.Mailer;
import dev.pando.shop.ShopController;
import dev.pando.tools.Poll;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// One instance with Flyway, Spring Security, a context path and a management port.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
final class ApplicationTest {

    private static final String CONSOLE = "/admin/actuator/pando";

    @AutoClose
    private Instance shop;

    @BeforeAll
    void start(@TempDir Path folder) {
        shop = Instance.start(
                Instance.sqlite(folder),
                "spring.application.name=shop",
                "spring.datasource.hikari.maximum-pool-size=2",
                "spring.datasource.hikari.auto-commit=false",
                "server.servlet.context-path=/shop",
                "management.server.port=0",
                "management.server.address=127.0.0.1",
                "management.server.base-path=/admin",
                "management.endpoints.web.exposure.include=health,metrics,pando",
                "management.endpoint.health.show-details=always",
                "management.endpoint.pando.access=unrestricted",
                "pando.cluster.labels.region=eu",
                "pando.events.presence-heartbeat=50ms");
    }

    @Test
    @Tag("quick")
    void scannedEntitiesAndActionsUseBeans() {
        assertThat(shop.pando().call(new Counter("mail"), new Counter.Report())).isEqualTo("shop@example.org");
        Poll.until(() -> shop.bean(Mailer.class).sent().contains("mail has 0"));
    }

    @Test
    void theClusterIsNotNamedAfterTheApplication() {
        assertThat(shop.pando().cluster().name()).isEqualTo("pando");
    }

    @Test
    void theApplicationsFlywayKnowsOnlyItsOwnMigrations() {
        assertThat(shop.bean(Flyway.class).info().all())
                .singleElement()
                .matches(one -> one.getDescription().equals("reports"));
    }

    @Test
    void aCallCommitsApartFromTransactionsThatHoldTheWholePool() {
        TransactionTemplate transactions = new TransactionTemplate(shop.bean(PlatformTransactionManager.class));
        transactions.setPropagationBehavior(TransactionTemplate.PROPAGATION_REQUIRES_NEW);

        transactions.executeWithoutResult(_ -> transactions.executeWithoutResult(inner -> {
            assertThat(shop.pando().call(new Counter("pool"), new Counter.Add(1)))
                    .isEqualTo(1);
            shop.bean(JdbcClient.class)
                    .sql("insert into report values (1, 'rolled back')")
                    .update();
            assertThat(shop.pando().ids(Counter.class)).contains(new Counter("pool"));
            inner.setRollbackOnly();
        }));

        assertThat(shop.pando().ids(Counter.class)).contains(new Counter("pool"));
        assertThat(shop.bean(JdbcClient.class)
                        .sql("select * from report")
                        .query()
                        .listOfRows())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"REJECTED, 422", "FAILED, 500", "UNAVAILABLE, 503", "UNKNOWN_OUTCOME, 504"})
    void aFailedCallBecomesAProblemDetailWithoutItsMessage(String reason, int status) throws Exception {
        HttpResponse<String> answer = send(shop.request("/shop/fail/" + reason));

        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(answer.headers().firstValue("Content-Type")).contains("application/problem+json");
        assertThat(answer.headers().firstValue("Retry-After").isPresent()).isEqualTo(status == 503);
        assertThat(answer.body()).contains(reason).doesNotContain("secret");
    }

    @Test
    void aStreamSendsASnapshotAndThenMessagesAndHeartbeats() throws Exception {
        send(shop.request("/shop/add/live/5"));
        try (EventClient ada = EventClient.open(shop.request("/shop/watch/live/ada"))) {
            send(shop.request("/shop/add/live/2"));

            ada.awaitText("event:sum\ndata: {\"value\":7}\n\n");
            assertThat(ada.text()).startsWith("retry:1000\n\nevent:counter\ndata: {\"value\":5}\n\n");
            ada.awaitText("\n:\n\n");
        }
    }

    @Test
    void aGapEndsTheStreamBecauseASnapshotRunsOnlyInItsRequest() throws Exception {
        try (EventClient ada = EventClient.open(shop.request("/shop/watch/gap/ada"))) {
            ada.awaitText("event:counter");

            TopicAccess.publishGap(shop.bean(Pando.class).topics(), "sums/gap");

            ada.awaitEnd();
            assertThat(ada.text()).containsOnlyOnce("event:counter");
        }
    }

    @Test
    void anOpenStreamHoldsNoEntityManager() throws Exception {
        try (EventClient client = EventClient.open(shop.request("/shop/watch-in-view"))) {
            client.awaitText("event:open\ndata: 1\n\n");

            Poll.until(() -> shop.bean(ShopController.class).entityManagers.get() == 0);
        }
    }

    @Test
    void aTextOfSeveralLinesStaysOneEvent() throws Exception {
        try (EventClient client = EventClient.open(shop.request("/shop/text/lines"))) {
            shop.pando().topic("lines", String.class).publish("Grüße\n\nevent:other");

            client.awaitText("data: Grüße\ndata: \ndata: event:other\n\n");
        }
    }

    @Test
    void aClosedTabLeavesThePresenceAndTheTopic() throws Exception {
        ShopController controller = shop.bean(ShopController.class);
        try (EventClient ada = EventClient.open(shop.request("/shop/watch/room/ada"))) {
            try (var _ = EventClient.open(shop.request("/shop/watch/room/bob"))) {
                ada.awaitText("\"bob\":\"here\"");
            }
            ada.awaitText("\"left\":{\"bob\"");
        }
        Poll.until(() -> controller.viewers("room").count() == 0
                && controller.sums("room").localSubscribers() == 0);
    }

    @ParameterizedTest
    @CsvSource({"UNAVAILABLE, 200", "FAILED, 500"})
    void aFailedSnapshotReleasesTheStreamAndLetsTheBrowserRetryIfThatCanHelp(String reason, int status)
            throws Exception {
        try (EventClient client = EventClient.open(shop.request("/shop/watch-failure/" + reason))) {
            client.awaitEnd();
            assertThat(client.status()).isEqualTo(status);
        }
        assertThat(shop.bean(ShopController.class).sums("failure").localSubscribers())
                .isZero();
    }

    @Test
    @Tag("quick")
    void healthAndMetersAppearUnderActuator() throws Exception {
        send(shop.request("/shop/add/metered/1"));

        assertThat(send(shop.management("/admin/actuator/health/pando")).body())
                .contains("\"status\":\"UP\"", "\"members\":1", "\"problems\":[]");
        assertThat(send(shop.management("/admin/actuator/metrics")).body())
                .contains("pando.ready", "pando.cluster.members", "pando.entities.active", "pando.calls");
    }

    @Test
    void readinessStillFollowsTheApplication() throws Exception {
        HttpRequest.Builder probe = shop.management("/admin/actuator/health/readiness");

        AvailabilityChangeEvent.publish(shop.context(), ReadinessState.REFUSING_TRAFFIC);
        assertThat(send(probe).statusCode()).isEqualTo(503);
        AvailabilityChangeEvent.publish(shop.context(), ReadinessState.ACCEPTING_TRAFFIC);
        assertThat(send(probe).statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "/", "/app.js", "/api/session", "/api/history", "/api/names", "/api/groups", "/api/voters"})
    void theConsoleIsBehindTheApplicationsSecurityOnTheManagementPort(String path) throws Exception {
        assertThat(send(shop.management(CONSOLE + path)).statusCode()).isEqualTo(401);
        assertThat(send(as("bob", shop.management(CONSOLE + path))).statusCode())
                .isEqualTo(403);
        assertThat(send(as("ada", shop.management(CONSOLE + path))).statusCode())
                .isEqualTo(200);
        assertThat(send(as("ada", shop.request("/shop/actuator/pando" + path))).statusCode())
                .isEqualTo(404);
    }

    @Test
    void aBrowserIsRedirectedToTheConsolesPage() throws Exception {
        HttpResponse<String> answer = send(as("ada", shop.management(CONSOLE)).header("Accept", "text/html,*/*"));

        assertThat(answer.headers().firstValue("Location")).contains("pando/");
    }

    @Test
    void theConsoleWritesItsJsonWithJackson3() throws Exception {
        String node = shop.pando().node().name().toString();

        assertThat(send(as("ada", shop.management(CONSOLE + "/api/session"))).body())
                .contains("\"node\":\"" + node + "\"", "\"user\":\"ada\"", "\"role\":\"operate\"");
        assertThat(send(as("ada", shop.management(CONSOLE + "/api/nodes/" + node + "/tree")))
                        .statusCode())
                .isEqualTo(200);
        try (EventClient console = EventClient.open(as("ada", shop.management(CONSOLE + "/api/live")))) {
            console.awaitText("\"region\":\"eu\"");
            assertThat(console.text()).doesNotContain("null");
        }
    }

    @ParameterizedTest
    @CsvSource({"application/json, {}, 200", "application/json, {, 400", "text/plain, {}, 415"})
    void anActionOfTheConsoleNeedsJson(String type, String body, int status) throws Exception {
        String json = body.replace("{}", "{\"node\":\"" + shop.pando().node().name() + "\"}");
        HttpRequest.Builder undrain = as("ada", shop.management(CONSOLE + "/api/actions/undrain?dry-run=true"));

        HttpResponse<String> answer = send(undrain.header("Content-Type", type).POST(BodyPublishers.ofString(json)));

        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    }
}
