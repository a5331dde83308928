package dev.pando.auction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.browser.Browser;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/// Three users in Chromium, each on another instance.
class AuctionPageIT {

    private static final String TITLE = "<img src=x> & a clock";
    private static final String BOB = "<b>Böb & Co/?";

    @Test
    void browsersOnThreeInstancesSeeEachOthersBidsPaymentsAndPresence() throws Exception {
        try (Site site = new Site("page");
                Browser sam = Browser.start();
                Browser ada = Browser.start();
                Browser bob = Browser.start()) {
            site.start(0, 1, 2);
            List<Browser> all = List.of(sam, ada, bob);
            bob.driver().manage().window().setSize(new Dimension(360, 740));
            enter(sam, site.instance(0), "Sam");
            enter(ada, site.instance(1), "Ada");
            enter(bob, site.instance(2), BOB);
            all.forEach(browser -> seesVisitors(browser, BOB, "Ada", "Sam"));

            ada.find("#deposit button", "Add").sendKeys(Keys.ENTER);
            ada.find("#balance", "€100.00");
            sam.find("#sell select", "").sendKeys("30");
            sam.find("#sell input", "").sendKeys(TITLE, Keys.ENTER);
            all.forEach(browser -> browser.find("article h2", TITLE));

            // Another user's bid keeps a half-typed one.
            bidField(bob).sendKeys("2");
            bidField(ada).sendKeys("19.99", Keys.ENTER);
            all.forEach(browser -> browser.find(".price", "€19.99"));
            bidField(bob).sendKeys("5", Keys.ENTER);
            all.forEach(browser -> browser.find("article li:first-child", BOB + "\n€25.00"));
            all.forEach(browser -> assertThat(browser.complaints()).isEmpty());

            bidField(ada).sendKeys("21", Keys.ENTER);
            ada.find("article [role=alert]", "Bid more than the current price.");
            assertThat(bob.driver().executeScript("return document.documentElement.scrollWidth <= innerWidth"))
                    .isEqualTo(true);

            // Bob has no funds.
            Site.await(
                    "the deadline passes", () -> !sam.all("[data-status=SOLD]").isEmpty());
            all.forEach(browser -> browser.find(".status", "sold to Ada"));
            ada.find("#balance", "€80.01");
            sam.find("#balance", "€19.99");

            try (Client client = new Client(site.instance(1))) {
                Load.AUCTIONS.forEach(auction -> client.open(auction, Load.SELLER, Duration.ofDays(1)));
            }
            sam.find("[rel=next][href]", "Next").sendKeys(Keys.ENTER);
            sam.find("#page", "Page 2");
            sam.find("article:only-child", TITLE);
            sam.find("#filter [type=search]", "").sendKeys("LONG-7", Keys.ENTER);
            sam.find("article:only-child", "long-7");

            bob.driver().get("about:blank");
            seesVisitors(sam, "Ada", "Sam");
            bob.driver().navigate().back();
            seesVisitors(sam, BOB, "Ada", "Sam");
            bob.driver().get("about:blank");
            assertThat(site.logged(" ERROR ")).isEmpty();
            site.kill(1);
            seesVisitors(sam, "Sam");
            ada.find("#connection", "Reconnecting");
        }
    }

    private static void enter(Browser browser, URI page, String name) {
        browser.driver().get(page.toString());
        // Chromium can drop input until it has painted the page.
        browser.driver().executeAsyncScript("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))");
        browser.driver().switchTo().activeElement().sendKeys(name, Keys.ENTER);
        browser.find("#balance", "€0.00");
    }

    private static WebElement bidField(Browser browser) {
        return browser.find("article input", "");
    }

    private static void seesVisitors(Browser browser, String... sortedNames) {
        browser.until(
                "the visitors " + List.of(sortedNames),
                () -> Optional.of(browser.all("#visitors li").stream()
                                .map(WebElement::getText)
                                .sorted()
                                .toList())
                        .filter(List.of(sortedNames)::equals));
    }
}
