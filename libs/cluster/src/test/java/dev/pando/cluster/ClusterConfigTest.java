package dev.pando.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.pando.core.Node;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterConfigTest {

    private final ClusterConfig config = ClusterConfig.of("test");

    @Test
    void aClusterIsOfThisMachineByDefault() {
        assertThat(config.address()).isEqualTo(InetAddress.ofLiteral("127.0.0.1"));
        assertThat(config.port()).isEqualTo(7800);
        assertThat(config.hosts()).isEmpty();
        assertThat(config.cookie()).isEmpty();
        assertThat(config.insecure()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "192.0.2.1", "::", "2001:db8::1"})
    void anAddressThatOthersCanReachIsRefused(String host) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> config.listen(host, 7800).checked())
                .withMessageStartingWith("host: " + host)
                .withMessageContaining("127.0.0.1")
                .withMessageContaining("tls")
                .withMessageContaining("insecure");
    }

    @Test
    void anAddressThatOthersCanReachIsTakenWhenInsecureIsSet() {
        ClusterConfig open = config.listen("192.0.2.1", 7800).insecure(true);

        assertThat(open.checked().address()).isEqualTo(InetAddress.ofLiteral("192.0.2.1"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> open.insecure(false).checked());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "::"})
    void allAddressesAtOnceAreRefusedSinceOthersWouldNotKnowWhichToConnectTo(String host) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> config.insecure(true).listen(host, 7800).checked())
                .withMessageStartingWith("host: " + host)
                .withMessageContaining("reach");
    }

    @Test
    void settingsCanBeGivenInAnyOrder() {
        List<UnaryOperator<ClusterConfig>> settings = List.of(
                one -> one.listen("192.0.2.1", 7800),
                one -> one.insecure(true),
                one -> one.hosts(List.of("192.0.2.2:7800")),
                one -> one.cookie(new Cookie("only-for-this-test-0123456789")),
                one -> one.label("region", "us-east"),
                one -> one.failureTimeout(Duration.ofSeconds(20)),
                one -> one.messageBytesMax(1 << 20));
        for (UnaryOperator<ClusterConfig> first : settings) {
            for (UnaryOperator<ClusterConfig> second : settings) {
                assertThat(second.apply(first.apply(config))).isEqualTo(first.apply(second.apply(config)));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 0, 4_999, 60_001})
    void aFailureTimeoutOutOfRangeIsRefused(long millis) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> config.failureTimeout(Duration.ofMillis(millis)))
                .withMessage("failureTimeout: " + millis + " ms is not between 5 and 60 seconds");
    }

    @Test
    void theLastOfCookieAndCookiesCounts() {
        Cookie fixed = Cookie.random();
        Cookies changing = Cookies.of(Cookie.random(), Cookie.random());

        assertThat(config.cookie(fixed).cookies(changing).secrets()).isEqualTo(changing);
        assertThat(config.cookies(changing).cookie(fixed).secrets().current()).containsExactly(fixed);
        assertThat(config.cookies(changing)
                        .listen("127.0.0.1", 7801)
                        .label("a", "b")
                        .cookies())
                .contains(changing);
        assertThat(config.cookies(changing).toString())
                .doesNotContain(changing.current().getFirst().secret());
    }

    @Test
    void aNodeIsNotMadePartOfAClusterWithSettingsThatDoNotFit() {
        try (Node node = Node.start("alone")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> Cluster.of(node, config.listen("192.0.2.1", 7800)))
                    .withMessageContaining("insecure");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "127.1.2.3", "::1", "localhost"})
    void everyLoopbackAddressIsTaken(String host) {
        assertThat(config.listen(host, 7800).address().isLoopbackAddress()).isTrue();
    }

    @Test
    void anUnknownAddressIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> config.listen("1.2.3.4.5", 7800))
                .withMessageStartingWith("host: 1.2.3.4.5")
                .withMessageContaining("127.0.0.1");
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MIN_VALUE, -1, 0, 65_436, 65_536, Integer.MAX_VALUE})
    void aPortThatLeavesNoRoomForTheDetectorsIsRefused(int port) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> config.listen("127.0.0.1", port))
                .withMessageStartingWith("port: " + port)
                .withMessageContaining("between 1 and 65435");
    }

    @Test
    void thePortsAtTheEdgesAreTaken() {
        assertThat(config.listen("127.0.0.1", 1).port()).isEqualTo(1);
        assertThat(config.listen("127.0.0.1", 65_435).port()).isEqualTo(65_435);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  "})
    void aClusterWithoutANameIsRefused(String name) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterConfig.of(name))
                .withMessageStartingWith("cluster: ")
                .withMessageContaining("give");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "127.0.0.1",
                ":7800",
                "a@:7800",
                "127.0.0.1:",
                "127.0.0.1:x",
                "127.0.0.1:0",
                "127.0.0.1:-1",
                "127.0.0.1:65536",
                "127.0.0.1:99999999999",
                "127.0.0.1:7800 "
            })
    void aHostThatIsNotHostAndPortIsRefused(String host) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> config.hosts(List.of("127.0.0.1:7801", host)))
                .withMessageStartingWith("hosts: '" + host + "'")
                .withMessageContaining("host:port")
                .withMessageContaining("127.0.0.1:7800");
    }

    @Test
    void hostsAreReadWithAndWithoutANodesName() {
        assertThat(config.hosts(List.of("127.0.0.1:7801", "a@127.0.0.1:7802", "[::1]:7803"))
                        .seeds())
                .containsExactly(
                        InetSocketAddress.createUnresolved("127.0.0.1", 7801),
                        InetSocketAddress.createUnresolved("127.0.0.1", 7802),
                        InetSocketAddress.createUnresolved("[::1]", 7803));
    }

    @Test
    void hostsAreCopied() {
        List<String> hosts = new ArrayList<>(List.of("127.0.0.1:7801"));
        ClusterConfig copied = config.hosts(hosts);

        hosts.clear();

        assertThat(copied.hosts()).containsExactly("127.0.0.1:7801");
    }

    @Test
    void aCookieMayBeTextOfSixteenCharacters() {
        assertThat(config.cookie("secret_token_16c").cookie()).contains(new Cookie("secret_token_16c"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> config.cookie("secret_token"))
                .withMessageContainingAll("16 characters", "openssl rand");
    }
}
