package dev.pando.donations.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.donations.service.TestService.Answer;
import dev.pando.observer.http.Tokens;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The service's side of the page. `TreasurerPageIT` runs it in a browser.
@Timeout(60)
@Tag("slow")
class PageTest {

    private static final String READ = "r".repeat(32);

    @Test
    void thePageNeedsNoTokenAndHasAStrictContentSecurityPolicy(@TempDir Path folder) throws Exception {
        Path tokens = Files.writeString(folder.resolve("tokens"), "read auditor " + READ);
        try (TestService service = TestService.start(Tokens.ofFile(tokens, Role.class), ServiceLimits.standard())) {
            for (String path : List.of("/", "/app.js", "/app.css", "/icon.svg")) {
                Answer file = service.get(path);
                assertThat(file.status()).as(path).isEqualTo(200);
                assertThat(file.header("Content-Security-Policy"))
                        .startsWith("default-src 'none'")
                        .doesNotContain("unsafe");
            }
            assertThat(service.get("/session").status()).isEqualTo(401);
            assertThat(service.send(service.request("/session").header("Authorization", "Bearer " + READ))
                            .body())
                    .hasToString("{\"role\":\"read\",\"name\":\"auditor\"}");
        }
    }

    @Test
    void withoutTokensACrossSitePostIsRefused() throws Exception {
        try (TestService service = TestService.start()) {
            assertThat(donate(service, "cross-site")).isEqualTo(403);
            assertThat(donate(service, "same-site")).isEqualTo(403);
            assertThat(service.rows()).isZero();
            assertThat(donate(service, "same-origin")).isEqualTo(201);
        }
    }

    private static int donate(TestService service, String site) throws Exception {
        return service.send(service.donation("key", TestService.json()).header("Sec-Fetch-Site", site))
                .status();
    }
}
