package dev.pando.observer.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MetricsTest {

    private static final String TOKEN = "t".repeat(32);

    private enum Role {
        READ
    }

    private final Metrics metrics = Metrics.create();

    private static PathHandler.Answer ask(Metrics asked, String method, String header, String value) {
        return asked.answer(new PathHandler.Request(
                method,
                "/",
                "",
                name -> name.equals(header) ? Optional.of(value) : Optional.empty(),
                InetAddress.getLoopbackAddress(),
                InputStream.nullInputStream()));
    }

    @Test
    void metersAreServedInTheFormatOfPrometheus() throws IOException {
        metrics.registry().counter("shop.carts", "region", "eu").increment(3);

        PathHandler.Answer answer = ask(metrics, "GET", "Host", "localhost:8080");

        ByteArrayOutputStream body = new ByteArrayOutputStream();
        answer.body().writeTo(body);
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.headers()).containsEntry("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
        assertThat(body.toString(StandardCharsets.UTF_8))
                .contains("shop_carts_total{region=\"eu\"} 3.0", "jvm_memory_used_bytes{area=\"heap\"");
        assertThat(ask(metrics, "POST", "Host", "localhost").status()).isEqualTo(405);
    }

    @Test
    void othersThanThisMachineNeedAToken() {
        Metrics guarded = metrics.tokens(Tokens.of("prometheus", Role.READ, TOKEN));

        assertThat(ask(metrics, "GET", "Host", "example.org").status()).isEqualTo(401);
        assertThat(ask(guarded, "GET", "Host", "localhost").status()).isEqualTo(401);
        assertThat(ask(guarded, "GET", "Authorization", "Bearer " + TOKEN).status())
                .isEqualTo(200);
        InetSocketAddress everywhere = new InetSocketAddress("0.0.0.0", 8080);
        assertThatThrownBy(() -> metrics.checkAddress(everywhere)).hasMessageContaining("there are no tokens");
        guarded.checkAddress(everywhere);
    }
}
