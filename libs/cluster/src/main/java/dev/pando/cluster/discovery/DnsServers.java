package dev.pando.cluster.discovery;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.ExtendedResolver;
import org.xbill.DNS.Name;
import org.xbill.DNS.NameTooLongException;
import org.xbill.DNS.Resolver;
import org.xbill.DNS.ResolverConfig;

/// The DNS servers to ask, and the search list.
///
/// @param search the domains that are appended to relative names
/// @param ndots a name with at least this many dots is first tried as it is
record DnsServers(List<InetSocketAddress> addresses, List<Name> search, int ndots) {

    DnsServers {
        addresses = List.copyOf(addresses);
        search = List.copyOf(search);
    }

    /// An explicit server gets names as they are written. Without one, the system's current configuration applies.
    static DnsServers of(Optional<InetSocketAddress> server) {
        return server.map(one -> new DnsServers(List.of(one), List.of(), 0)).orElseGet(DnsServers::system);
    }

    /// Reads the system's configuration under a lock, because the library keeps the result in shared state.
    private static synchronized DnsServers system() {
        ResolverConfig config = new ResolverConfig();
        return new DnsServers(
                config.servers().stream().filter(one -> !one.isUnresolved()).toList(),
                config.searchPath(),
                config.ndots());
    }

    /// The candidates for a name under the search list, in the order in which they are tried.
    List<Name> expand(Name name) {
        if (name.isAbsolute()) {
            return List.of(name);
        }
        List<Name> names = new ArrayList<>();
        search.forEach(suffix -> join(name, suffix).ifPresent(names::add));
        int dots = name.labels() - 1;
        join(name, Name.root).ifPresent(plain -> names.add(dots >= ndots ? 0 : names.size(), plain));
        return names;
    }

    private static Optional<Name> join(Name name, Name suffix) {
        try {
            return Optional.of(Name.concatenate(Name.concatenate(name, suffix), Name.root));
        } catch (NameTooLongException e) {
            return Optional.empty();
        }
    }

    /// Sets the timeouts so that a single server is asked three times, and the last of several is still reached
    /// before the deadline.
    Resolver resolver(Duration limit) {
        Duration each = limit.dividedBy(addresses.size() + 2L);
        List<Resolver> resolvers = new ArrayList<>();
        for (InetSocketAddress address : addresses) {
            DnsServer one = new DnsServer(address);
            one.setTimeout(each);
            resolvers.add(one);
        }
        ExtendedResolver all = new ExtendedResolver(resolvers);
        all.setTimeout(limit);
        return all;
    }

    /// `host:port` of each.
    @Override
    public String toString() {
        return String.join(", ", addresses.stream().map(DnsServers::text).toList());
    }

    private static String text(InetSocketAddress server) {
        return new Endpoint(server.getAddress().getHostAddress(), server.getPort()).toString();
    }
}
