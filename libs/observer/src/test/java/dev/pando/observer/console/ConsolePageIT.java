package dev.pando.observer.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.browser.Browser;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/// The console's page in a real browser, with a cluster that is played. `ConsoleBrowserIT` has a real one.
@Timeout(60)
final class ConsolePageIT {

    private static final Dimension PHONE = new Dimension(500, 850);

    private static Browser browser;

    @BeforeAll
    static void startBrowser() throws IOException {
        browser = Browser.start();
    }

    @AfterAll
    static void endBrowser() {
        // Nobody has started one where a tool is missing.
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void aPartitionIsPlain() throws Exception {
        try (MockCluster cluster = MockCluster.start()) {
            browser.open(cluster.page(), "");
            assertThat(browser.find(".links", "✓").getText()).doesNotContain("✕");

            cluster.cause("cut?node=beta@10.0.0.2&peer=delta@10.0.0.4");

            browser.find("[role=status]", "A partition: beta and delta do not see each other.");
            assertThat(browser.all(".links .blind")).hasSize(2);
        }
    }

    @Test
    void nodesAreGroupedByRegionWithTheirRoundTrips() throws Exception {
        try (MockCluster cluster = MockCluster.start()) {
            browser.open(cluster.page(), "");

            assertThat(browser.find("[data-region=eu]", "82 ms to us").getText())
                    .contains("2 of 2 nodes up", "0.4 ms inside", "alpha", "gamma")
                    .doesNotContain("beta");
        }
    }

    @Test
    void aLostNodeSaysWhereItsChildrenAre() throws Exception {
        try (MockCluster cluster = MockCluster.start()) {
            browser.open(cluster.page(), "");
            browser.find("[data-node^=gamma]", "Up for");

            cluster.cause("kill?node=gamma@10.0.0.3");

            browser.find("[data-node^=gamma].lost a", "workers").click();
            assertThat(browser.find(".children .body", "Taken over: gamma was lost or stopped")
                            .getText())
                    .doesNotContain("Started on request");
        }
    }

    @Test
    void tenThousandChildrenFilterAndScrollAtOnce() throws Exception {
        try (MockCluster cluster = MockCluster.start()) {
            browser.open(cluster.page(), "children");
            browser.find(".found", "10,000 workers");

            // Until the browser has drawn the result, in milliseconds.
            String measure = """
                const done = arguments[arguments.length - 1];
                const start = performance.now();
                const drawn = (ready) => requestAnimationFrame(() => ready()
                    ? setTimeout(() => done(Math.round(performance.now() - start)))
                    : drawn(ready));
                """;
            String filter = measure + """
                const search = document.querySelector("input[type=search]");
                search.value = arguments[0];
                search.dispatchEvent(new Event("input", { bubbles: true }));
                drawn(() => document.querySelector(".found").textContent.startsWith(arguments[1]));
                """;
            String scroll = measure + """
                const list = document.querySelector(".list");
                list.scrollTop = arguments[0] * list.scrollHeight;
                drawn(() => list.textContent.includes(arguments[1]));
                """;
            // The quickest of some: other programs use this machine, too.
            assertThat(IntStream.range(0, 5).mapToLong(i -> millis(filter, "donor-0" + i, "1,000 of")))
                    .as("to filter")
                    .anyMatch(millis -> millis <= 200);
            millis(filter, "", "10,000 workers");
            assertThat(IntStream.range(1, 6).mapToLong(i -> millis(scroll, i / 10.0, "donor-0" + i + "00")))
                    .as("to scroll")
                    .anyMatch(millis -> millis <= 200);
            assertThat(browser.all(".list .row")).hasSizeLessThan(100);
        }
    }

    private static long millis(String script, Object... arguments) {
        return (long) Objects.requireNonNull(browser.driver().executeAsyncScript(script, arguments));
    }

    @Test
    void aTokenIsAskedForAndDecidesWhatMayBeDone() throws Exception {
        try (MockCluster cluster = MockCluster.start("--token", "look:read", "--token", "touch:operate")) {
            browser.open(cluster.page(), "");
            logIn("This console is not open to all", "wrong");
            logIn("That token was refused", "look");
            browser.find(".who", "reads only");
            browser.find("[data-node^=alpha]", "Up for");
            assertThat(browser.all(".action")).isEmpty();

            browser.driver().executeScript("sessionStorage.clear()");
            browser.open(cluster.page(), "");
            logIn("This console is not open to all", "touch");
            browser.find("[data-node^=alpha] .action", "Drain");
        } finally {
            browser.driver().executeScript("sessionStorage.clear()");
        }
    }

    private static void logIn(String question, String token) {
        browser.find(".login", question);
        browser.find(".login input", "").sendKeys(token, Keys.ENTER);
    }

    @Test
    void namesThatLookLikeMarkupAreText() throws Exception {
        try (MockCluster cluster = MockCluster.start("--markup", "--children", "10")) {
            browser.open(cluster.page(), "children?search=img");
            browser.find(".children .body .row", "<img src=x onerror=").click();
            browser.find(".panel h2", "<img src=x onerror=");
            browser.open(cluster.page(), "processes?search=script");
            browser.find(".processes .body .row", "<script>document.title=").click();
            browser.find(".panel h2", "<script>document.title=");
            assertThat(browser.driver().getTitle()).isEqualTo("Processes · donations · Pando");
        }
    }

    @Test
    void theKeyboardIsEnough() throws Exception {
        try (MockCluster cluster = MockCluster.start("--children", "100")) {
            browser.open(cluster.page(), "children");
            browser.find(".found", "100 workers");
            focused().sendKeys("/");
            focused().sendKeys("donor-0009");
            browser.find(".found", "10 of 100 workers");
            while (!"grid".equals(focused().getAttribute("role"))) {
                focused().sendKeys(Keys.TAB);
            }
            focused().sendKeys(Keys.ARROW_DOWN, Keys.ARROW_DOWN, Keys.ENTER);
            browser.find(".panel h2", "donor-00091");
            focused().sendKeys(Keys.ESCAPE);
            browser.until("no panel", () -> Optional.of(browser.all(".panel")).filter(List::isEmpty));
        }
    }

    private static WebElement focused() {
        return browser.driver().switchTo().activeElement();
    }

    @Test
    void eachViewFitsAPhoneAndLogsNothing() throws Exception {
        try (MockCluster cluster = MockCluster.start()) {
            browser.driver().manage().window().setSize(PHONE);
            browser.open(cluster.page(), "");
            for (String view : List.of("Cluster", "Workers", "Placement", "Processes", "Names", "Voters", "Timeline")) {
                browser.find("nav a", view).click();
                browser.find("nav [aria-current]", view);
                browser.find("main .card, main .list .body .row", "");
                String beyond = "const page = document.documentElement; return page.scrollWidth - page.clientWidth";
                assertThat(browser.driver().executeScript(beyond))
                        .as("columns of pixels of %s beyond the screen", view)
                        .isEqualTo(0L);
            }
            browser.find("nav a", "Cluster").click();
            assertThat(browser.find(".plot", "").getAttribute("aria-label"))
                    .as("a chart, which has gone on meanwhile")
                    .doesNotContain("last 0 s");
            assertThat(browser.complaints()).isEmpty();
        } finally {
            browser.driver().manage().window().setSize(Browser.DESKTOP);
        }
    }
}
