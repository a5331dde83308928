package dev.pando.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pando.Pando;
import dev.pando.shop.Shop;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.stream.Stream;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/// A running [Shop] in the test's JVM.
record Instance(ConfigurableApplicationContext context) implements AutoCloseable {

    static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    static String sqlite(Path folder) {
        return "jdbc:sqlite:" + folder.resolve("shop.db");
    }

    static Instance start(String url, String... properties) {
        return start(new SpringApplicationBuilder(Shop.class), url, properties);
    }

    static Instance start(SpringApplicationBuilder builder, String url, String... properties) {
        return new Instance(builder.registerShutdownHook(false)
                .run(Stream.concat(Stream.of("spring.datasource.url=" + url), Stream.of(properties))
                        .map(property -> "--" + property)
                        .toArray(String[]::new)));
    }

    Pando pando() {
        return bean(Pando.class);
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    HttpRequest.Builder request(String path) {
        return request("local.server.port", path);
    }

    HttpRequest.Builder management(String path) {
        return request("local.management.port", path);
    }

    private HttpRequest.Builder request(String portProperty, String path) {
        return HttpRequest.newBuilder(URI.create(
                        "http://127.0.0.1:" + context.getEnvironment().getProperty(portProperty) + path))
                .timeout(Duration.ofSeconds(30));
    }

    static HttpRequest.Builder as(String user, HttpRequest.Builder request) {
        return request.header(
                "Authorization", "Basic " + Base64.getEncoder().encodeToString((user + ":secret").getBytes(UTF_8)));
    }

    static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }

    @Override
    public void close() {
        context.close();
    }
}
