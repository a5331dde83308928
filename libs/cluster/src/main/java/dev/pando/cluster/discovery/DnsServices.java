package dev.pando.cluster.discovery;

import dev.pando.cluster.internal.jgroups.EngineConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// The targets of SRV records, each with its port. Priority and weight are ignored, because a node connects to all
/// targets.
///
/// Uses the addresses in the additional section. The remaining targets are resolved through the same server.
///
/// If the query names no port, Kubernetes returns all ports of a service without their names. The port of a
/// failure detector is omitted, because every attempt to join through it would be refused.
///
/// @param name absolute
/// @param own the port on which the asking node listens
record DnsServices(DnsSource source, Name name, int own) implements Discovery {

    @Override
    public List<Endpoint> lookup(Duration timeout) throws IOException, InterruptedException {
        DnsLookup lookup = source.begin(timeout);
        List<SRVRecord> services = new ArrayList<>();
        SortedMap<Name, SortedSet<String>> hosts = new TreeMap<>();
        for (Message answer :
                lookup.ask(List.of(new DnsLookup.Question(name, Type.SRV))).values()) {
            services.addAll(usable(answer));
            for (Record along : answer.getSection(Section.ADDITIONAL)) {
                DnsLookup.add(hosts, along.getName(), along);
            }
        }
        hosts.putAll(lookup.hosts(services.stream()
                .map(SRVRecord::getTarget)
                .filter(target -> !hosts.containsKey(target))
                .distinct()
                .toList()));
        return lookup.found(endpoints(services, hosts));
    }

    /// The root as target means that there is no such service, and 0 is no port.
    private static List<SRVRecord> usable(Message answer) {
        return answer.getSection(Section.ANSWER).stream()
                .filter(SRVRecord.class::isInstance)
                .map(SRVRecord.class::cast)
                .filter(service -> !service.getTarget().equals(Name.root) && service.getPort() > 0)
                .toList();
    }

    private SortedSet<Endpoint> endpoints(List<SRVRecord> services, SortedMap<Name, SortedSet<String>> hosts) {
        SortedSet<Endpoint> endpoints = new TreeSet<>();
        for (SRVRecord service : services) {
            hosts.getOrDefault(service.getTarget(), Collections.emptySortedSet())
                    .forEach(host -> endpoints.add(new Endpoint(host, service.getPort())));
        }
        return endpoints.stream()
                .filter(endpoint -> !isDetector(endpoint, endpoints))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Nodes of one service usually share a port number, so this node's own port is never a detector's.
    private boolean isDetector(Endpoint endpoint, SortedSet<Endpoint> all) {
        int node = endpoint.port() - EngineConfig.DETECTOR_OFFSET;
        return endpoint.port() != own && node > 0 && all.contains(new Endpoint(endpoint.host(), node));
    }
}
