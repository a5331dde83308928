package dev.pando.proof.judge.play;

import static java.time.Duration.ofMillis;

import dev.pando.cluster.discovery.Discovery;
import dev.pando.cluster.discovery.DiscoveryStrategy;
import dev.pando.cluster.discovery.Endpoint;
import dev.pando.core.Self;
import dev.pando.proof.judge.plan.Option;
import java.time.Duration;
import java.util.stream.Stream;

/// Lists the running nodes after a delay, as a platform's API does.
record HostList(World world) implements DiscoveryStrategy {

    static final String SILENT_HOST = "silent";

    @Override
    public String name() {
        return "the platform's hosts";
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(5);
    }

    @Override
    public Discovery open(Seat seat) {
        return _ -> {
            Self.sleep(ofMillis(world.plan.get(Option.DISCOVERY)));
            return Stream.concat(
                            world.running(_ -> true).stream().map(instance -> instance.name),
                            Stream.of(SILENT_HOST).filter(_ -> world.plan.has(Option.SILENT_HOST)))
                    .map(world.simulation::address)
                    .map(address -> new Endpoint(address.getHostString(), address.getPort()))
                    .toList();
        };
    }
}
