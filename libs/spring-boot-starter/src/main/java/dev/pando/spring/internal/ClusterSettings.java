package dev.pando.spring.internal;

import static java.util.Objects.requireNonNullElse;

import dev.pando.Pando;
import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.Cookie;
import dev.pando.cluster.Location;
import dev.pando.cluster.Tls;
import dev.pando.cluster.discovery.DiscoveryStrategy;
import dev.pando.cluster.discovery.Endpoint;
import dev.pando.cluster.discovery.Gossip;
import dev.pando.cluster.discovery.HostsFile;
import dev.pando.cluster.discovery.LocalPorts;
import dev.pando.cluster.discovery.StaticHosts;
import dev.pando.cluster.discovery.Topology;
import dev.pando.cluster.internal.config.FileOption;
import dev.pando.cluster.internal.config.OptionException;
import dev.pando.cluster.internal.config.Options;
import dev.pando.cluster.internal.config.TopologyOptions;
import dev.pando.core.NodeName;
import dev.pando.kubernetes.internal.KubernetesOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/// Reads the properties of the cluster: its address, credentials and topologies.
public final class ClusterSettings {

    private static final Logger log = LoggerFactory.getLogger(Pando.class);

    /// The range of a node with a database, below the ports of outgoing connections.
    private static final int PORT_MIN = 20_000;

    private static final int PORT_LIMIT = 29_900;
    private static final int PORTS_PROBED = 100;
    private static final int DETECTOR_PORT_OFFSET = 100;

    private final PandoProperties properties;
    private final Options options;
    private final boolean hasCookieVariable;
    private final @Nullable ClassLoader loader;

    public ClusterSettings(ApplicationContext context, PandoProperties properties) {
        Builders.requireUnits(context.getEnvironment(), properties.jobs().keySet());
        this.properties = properties;
        this.options = new Options("pando", PropertyBlock.of(context.getEnvironment(), "pando"));
        this.hasCookieVariable = context.getEnvironment().containsProperty("pando.cookie");
        this.loader = context.getClassLoader();
    }

    /// Spring's check for unknown properties skips variables. To use this one would split a cluster whose running
    /// instances have ignored it.
    void warnOfIgnoredCookie() {
        if (hasCookieVariable) {
            log.warn("the starter ignores PANDO_COOKIE and pando.cookie. Put the secret into a file, and"
                    + " name that in pando.cookie-file. Instances connect only if they share a cookie, so"
                    + " keep that of a running cluster");
        }
    }

    /// Applies the properties that hold with and without a database.
    ClusterConfig applyTo(ClusterConfig defaults) {
        PandoProperties.Cluster cluster = properties.cluster();
        ClusterConfig config = defaults.insecure(properties.insecure());
        config = with(config, "cluster.host", cluster.host(), (it, host) -> it.listen(host, it.port()));
        config = with(config, "cluster.port", cluster.port(), (it, port) -> it.listen(it.host(), port));
        config = with(config, "cluster.failure-timeout", cluster.failureTimeout(), ClusterConfig::failureTimeout);
        config = with(
                config,
                "cluster.cross-region-failure-timeout",
                cluster.crossRegionFailureTimeout(),
                ClusterConfig::crossRegionFailureTimeout);
        for (Map.Entry<String, String> label : cluster.labels().entrySet()) {
            config = config.label(label.getKey(), label.getValue());
        }
        if (options.has("cookie_file")) {
            config = config.cookies(file(options, "cookie_file").cookies());
        }
        return options.block("tls").map(ClusterSettings::tls).map(config::tls).orElse(config);
    }

    public String nodeName() {
        String name = requireNonNullElse(
                properties.nodeName(), "node-" + HexFormat.of().toHexDigits(new SecureRandom().nextInt()));
        return checked("node-name", name, NodeName::of).toString();
    }

    /// The configuration of a node without a database.
    public ClusterConfig withoutDatabase() {
        warnOfIgnoredCookie();
        List<Topology> topologies = topologies();
        topologies.forEach(this::requireHost);
        ClusterConfig config = checked("name", properties.name(), ClusterConfig::of);
        // Nobody joins such a node. It must start beside other test contexts, and without a home folder for a cookie.
        boolean isAlone = topologies.isEmpty() && properties.cluster().port() == null;
        config = with(config, "region", properties.region(), (it, region) -> located(it, Location.REGION, region));
        config = with(config, "zone", properties.zone(), (it, zone) -> located(it, Location.ZONE, zone));
        config = applyTo(isAlone ? config.cookie(Cookie.random()) : config);
        InetAddress address = new InetSocketAddress(config.host(), 0).getAddress();
        if (!address.isLoopbackAddress() && config.tls().isEmpty() && !config.insecure()) {
            throw new OptionException("pando.cluster.host: " + config.host()
                    + " can be reached from other machines, and there is no TLS; set pando.tls.cert,"
                    + " pando.tls.key and pando.tls.ca, listen on 127.0.0.1, or allow it with pando.insecure=true");
        }
        config = with(config, "cluster.host", config.host(), (it, _) -> it.checked());
        return isAlone ? config.listen(config.host(), freePort(address)) : config;
    }

    public List<Topology> topologies() {
        return options.block("topologies")
                .map(new TopologyOptions(this::kubernetes)::read)
                .orElse(List.of());
    }

    private DiscoveryStrategy kubernetes(Options config) {
        if (!ClassUtils.isPresent("dev.pando.kubernetes.internal.KubernetesOptions", loader)) {
            throw new IllegalArgumentException(
                    "the strategy Kubernetes needs the dependency dev.pando:pando-kubernetes; add it, or use"
                            + " Kubernetes.DNS");
        }
        return KubernetesOptions.read(config);
    }

    /// On the default address, each pod would get ready as a cluster of its own.
    private void requireHost(Topology topology) {
        boolean worksOnLoopback = switch (topology.strategy()) {
            case StaticHosts fixed -> fixed.hosts().stream().allMatch(ClusterSettings::isLoopback);
            case LocalPorts _, HostsFile _, Gossip _ -> true;
            default -> false;
        };
        if (!worksOnLoopback && properties.cluster().host() == null) {
            throw new OptionException("pando.cluster.host: is missing; give the address that pando.topologies."
                    + topology.name() + " finds for this instance, such as the IP address of its pod");
        }
    }

    /// Resolves no name, because a peer's DNS record may not exist yet.
    private static boolean isLoopback(String endpoint) {
        String host = Endpoint.parse("hosts", endpoint).host();
        try {
            return host.equalsIgnoreCase("localhost")
                    || InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static ClusterConfig located(ClusterConfig config, String label, String value) {
        if (value.isBlank()) {
            throw new IllegalArgumentException("The " + label + " is blank. Give a name, or remove the property.");
        }
        return config.label(label, value);
    }

    private static Tls tls(Options block) {
        FileOption certificate = file(block, "cert");
        FileOption key = file(block, "key");
        FileOption ca = file(block, "ca");
        block.end();
        return FileOption.tls(certificate, key, ca);
    }

    private static FileOption file(Options block, String key) {
        return new FileOption(block.full(key), Path.of(block.text(key)));
    }

    private static int freePort(InetAddress address) {
        return new SecureRandom()
                .ints(PORTS_PROBED, PORT_MIN, PORT_LIMIT)
                .filter(port -> isFree(address, port) && isFree(address, port + DETECTOR_PORT_OFFSET))
                .findFirst()
                .orElseThrow(() -> new OptionException("pando.cluster.host: cannot listen on "
                        + address.getHostAddress() + "; give an address of this machine"));
    }

    private static boolean isFree(InetAddress address, int port) {
        try (var _ = new ServerSocket(port, 1, address)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static <T> ClusterConfig with(
            ClusterConfig config,
            String property,
            @Nullable T value,
            BiFunction<ClusterConfig, T, ClusterConfig> change) {
        return value == null ? config : checked(property, value, given -> change.apply(config, given));
    }

    private static <T, R> R checked(String property, T value, Function<T, R> use) {
        try {
            return use.apply(value);
        } catch (IllegalArgumentException e) {
            throw new InvalidConfigurationPropertyValueException("pando." + property, value, e.getMessage());
        }
    }
}
