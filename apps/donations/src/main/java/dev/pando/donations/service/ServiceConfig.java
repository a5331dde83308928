package dev.pando.donations.service;

import dev.pando.observer.http.Tokens;
import java.net.InetSocketAddress;

/// How a node serves donations over HTTP.
///
/// @param address where it listens; port 0 takes a free one
/// @param tokens what clients have to show
/// @param limits how much it takes on
public record ServiceConfig(InetSocketAddress address, Tokens<Role> tokens, ServiceLimits limits) {

    /// @throws IllegalArgumentException if other machines can reach the address, and no token is needed
    public ServiceConfig {
        if (address.isUnresolved()) {
            throw new IllegalArgumentException(
                    address.getHostString() + " is unknown; give an address of this machine");
        }
        tokens.checkAddress(address);
    }
}
