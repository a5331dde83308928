package com.example.rooms;

import dev.pando.cluster.Cluster;
import dev.pando.core.ChildSpec;
import dev.pando.horde.*;
import java.time.Duration;
import org.springframework.context.annotation.*;
import org.springframework.web.socket.config.annotation.EnableWebSocket;

@Configuration
@EnableWebSocket
class RoomConfiguration {
    @Bean
    DistributedSupervisor rooms(Cluster cluster) {
        var options = SupervisorOptions.of(Placement.consistentHash()).passivateAfter(Duration.ofDays(1));
        return DistributedSupervisor.of(cluster, "rooms", options, id -> ChildSpec.of(id, new Room(id)));
    }
}
