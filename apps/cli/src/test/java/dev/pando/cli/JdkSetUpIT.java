package dev.pando.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.pando.tools.Command;
import dev.pando.tools.Poll;
import dev.pando.tools.Tools;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The scripts that find or download a JDK, on a machine with only some basic programs and a local mirror.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "these are shell scripts")
final class JdkSetUpIT {

    private static final Path ROOT = Path.of("../..");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String RELEASE = "jdk-25.0.9+1";
    private static final String PROGRAMS =
            "basename chmod curl dirname find grep gzip mkdir mktemp mv readlink rm rmdir sed sha256sum shasum tar tr";

    private final AtomicInteger requests = new AtomicInteger();
    private final Map<String, String> environment = new HashMap<>();

    @TempDir
    private Path folder;

    private Path home;
    private Path bin;
    private Path cachedJdk;
    private HttpServer mirror;
    private volatile HttpHandler response = HttpExchange::close;

    @BeforeEach
    void createMachine() throws IOException {
        home = Files.createDirectory(folder.resolve("a home"));
        cachedJdk = home.resolve(".cache/pando/jdks/" + RELEASE);
        bin = folder.resolve("bin");
        setSystem("Linux", "x86_64");
        Tools.program("curl");
        for (Path program : Stream.of(PROGRAMS.split(" "))
                .flatMap(name -> Tools.find(name).stream())
                .toList()) {
            Files.createSymbolicLink(bin.resolve(program.getFileName()), program);
        }
        for (String name : List.of("pando", "mvnw", "build/find-jdk", "build/ensure-jdk")) {
            // Hides the JDKs of the real machine.
            script(
                    folder.resolve(name),
                    Files.readString(ROOT.resolve(name)).replaceAll(" /(usr/lib/jvm|opt|Library)/", " /nonexistent/"));
        }
        mirror = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            requests.incrementAndGet();
            response.handle(exchange);
        });
        mirror.setExecutor(Thread::startVirtualThread);
        mirror.start();
        environment.putAll(Map.of("HOME", home.toString(), "PATH", bin.toString(), "PANDO_JDK_MIRROR", mirrorUrl()));
    }

    @AfterEach
    void stopMirror() {
        mirror.stop(0);
    }

    @Test
    void aJdkBehindAShimIsFound() throws Exception {
        Path jdk = Command.JDK_BIN.resolve("..").toRealPath();
        script(bin.resolve("java"), "exec '" + jdk + "/bin/java' \"$@\"");

        assertThat(ensureJdk()).isEqualTo(jdk);
    }

    @ParameterizedTest
    @CsvSource({"Linux,x86_64,.", "Linux,aarch64,.", "Darwin,x86_64,Contents/Home", "Darwin,arm64,Contents/Home"})
    void aMissingJdkIsDownloadedOnce(String system, String processor, String layout) throws Exception {
        setSystem(system, processor);
        publishJdk(layout, "exit 0");

        assertThat(List.of(ensureJdk(), ensureJdk())).containsOnly(cachedJdk);
        assertThat(requests).hasValue(1);
    }

    @Test
    void wgetCanReplaceCurl() throws Exception {
        Files.delete(bin.resolve("curl"));
        Files.createSymbolicLink(bin.resolve("wget"), Tools.program("wget"));
        publishJdk(".", "exit 0");

        assertThat(ensureJdk()).isEqualTo(cachedJdk);
    }

    @Test
    void concurrentDownloadsLeaveOneJdk() throws Exception {
        byte[] archive = publishJdk(".", "exit 0");
        response = exchange -> {
            Poll.until("both downloads", TIMEOUT, () -> requests.get() == 2);
            send(exchange, 200, archive);
        };
        var other = new FutureTask<>(this::ensureJdk);
        Thread.startVirtualThread(other);

        assertThat(List.of(ensureJdk(), other.get())).containsOnly(cachedJdk);
        assertThat(cachedJdk.resolve("..").toFile().list()).containsExactly(RELEASE);
        assertThat(cachedJdk.resolve(RELEASE)).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"build/find-jdk,on", "pando,off", "mvnw,off"})
    void findJdkAndADisabledDownloadSendNoRequest(String script, String download) throws Exception {
        publishJdk(".", "exit 0");
        environment.put("PANDO_JDK_DOWNLOAD", download);

        assertFailsCleanly(script, "no JDK 25");
        assertThat(requests).hasValue(0);
    }

    @ParameterizedTest
    @CsvSource({"pando,404,cannot download", "mvnw,503,cannot download", "pando,200,is damaged"})
    void aFailedDownloadLeavesNothing(String script, int status, String problem) throws Exception {
        byte[] archive = publishJdk(".", "exit 0");
        response = exchange -> send(exchange, status, Arrays.copyOf(archive, archive.length - 1));

        assertFailsCleanly(script, problem);
    }

    @Test
    void anUnusableJdkIsNotInstalled() throws Exception {
        publishJdk(".", "echo GLIBC not found; exit 1");
        assertFailsCleanly("pando", "does not run on this machine: GLIBC not found");

        script(bin.resolve("ldd"), "echo musl libc >&2; exit 1");
        assertFailsCleanly("pando", "no download for Linux x86_64 with musl");
    }

    @Test
    void anInterruptedDownloadLeavesNothing() throws Exception {
        byte[] archive = publishJdk(".", "exit 0");
        response = exchange -> exchange.sendResponseHeaders(200, archive.length);
        Path log = folder.resolve("log");
        Process download = command("build/ensure-jdk").start(log);
        try {
            Poll.until("the download", TIMEOUT, () -> requests.get() == 1);
        } finally {
            download.destroy();
        }

        assertThat(download.waitFor(TIMEOUT)).isTrue();
        assertThat(log).content().contains("interrupted", "set JAVA_HOME");
        assertThat(home.resolve(".cache/pando")).doesNotExist();
    }

    @Test
    void mavenIsInstalledWithoutUnzip() throws Exception {
        script(folder.resolve("maven/bin/mvn"), "echo Maven runs");
        Command.of(Command.JDK_BIN.resolve("jar"), "cfM", "maven.zip", "maven")
                .in(folder)
                .run()
                .assertSuccess();
        byte[] zip = Files.readAllBytes(folder.resolve("maven.zip"));
        response = exchange -> send(exchange, exchange.getRequestURI().getPath().endsWith(".zip") ? 200 : 404, zip);
        Files.writeString(
                Files.createDirectories(folder.resolve(".mvn/wrapper")).resolve("maven-wrapper.properties"),
                "distributionUrl=%s/maven-bin.zip\ndistributionSha256Sum=%s\n".formatted(mirrorUrl(), sha256(zip)));
        environment.put("JAVA_HOME", System.getProperty("java.home"));

        assertThat(command("mvnw").run().assertSuccess()).contains("Maven runs");
    }

    private void assertFailsCleanly(String script, String problem) throws Exception {
        Command.Result result = command(script).run();

        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains(problem, "set JAVA_HOME");
        assertThat(home.resolve(".cache/pando")).doesNotExist();
    }

    private Path ensureJdk() throws Exception {
        return Path.of(command("build/ensure-jdk").run().assertSuccess().strip());
    }

    private Command command(String script) {
        return Command.of(folder.resolve(script)).withoutEnvironment().environment(environment);
    }

    private void setSystem(String system, String processor) throws IOException {
        script(bin.resolve("uname"), "[ \"$1\" = -m ] && echo " + processor + " || echo " + system);
    }

    /// Serves a JDK whose `java` is a script, and pins it for each platform that has a real pin.
    private byte[] publishJdk(String layout, String java) throws Exception {
        Path jdk = folder.resolve(RELEASE).resolve(layout);
        script(jdk.resolve("bin/java"), java);
        script(jdk.resolve("bin/javac"), java);
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25.0.9\"\n");
        Command.of("tar", "czf", "jdk.tar.gz", RELEASE).in(folder).run().assertSuccess();
        byte[] archive = Files.readAllBytes(folder.resolve("jdk.tar.gz"));
        String pins = Files.readString(ROOT.resolve("build/temurin.sha256"));
        Files.writeString(
                folder.resolve("build/temurin.sha256"),
                pins.replaceAll("[0-9a-f]{64}  [^/]+", sha256(archive) + "  " + RELEASE));
        response = exchange -> send(
                exchange,
                exchange.getRequestURI().getPath().startsWith("/" + RELEASE + "/OpenJDK") ? 200 : 404,
                archive);
        return archive;
    }

    private String mirrorUrl() {
        return "http://127.0.0.1:" + mirror.getAddress().getPort();
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static String sha256(byte[] bytes) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }

    private static void script(Path file, String text) throws IOException {
        Files.createDirectories(file.resolve("..").normalize());
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }
}
