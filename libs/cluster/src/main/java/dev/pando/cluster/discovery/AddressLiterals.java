package dev.pando.cluster.discovery;

import java.net.InetAddress;
import java.util.Optional;

/// Addresses in text; a name is not looked up.
final class AddressLiterals {

    static Optional<InetAddress> address(String text) {
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException name) {
            return Optional.empty();
        }
    }

    /// @param option the name of the option, for the error message
    static InetAddress address(String option, String text) {
        return address(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        option + ": '" + text + "' is not an address, such as 10.0.0.1; a name is not looked up here"));
    }

    /// Whether the host is a wildcard address.
    static boolean isWildcard(String host) {
        return address(host).filter(InetAddress::isAnyLocalAddress).isPresent();
    }

    /// Whether the host is a loopback address.
    static boolean isLoopback(String host) {
        return host.equalsIgnoreCase("localhost")
                || address(host).filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /// Whether one is an IPv4 address, and the other an IPv6 address.
    static boolean differInVersion(String one, String other) {
        return address(one).isPresent() && address(other).isPresent() && one.contains(":") != other.contains(":");
    }

    private AddressLiterals() {}
}
