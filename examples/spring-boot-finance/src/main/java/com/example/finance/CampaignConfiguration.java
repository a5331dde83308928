package com.example.finance;

import dev.pando.cluster.Cluster;
import dev.pando.core.NodeName;
import dev.pando.horde.*;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.*;

@Configuration
class CampaignConfiguration {
    @Bean
    DistributedSupervisor campaigns(
            Cluster cluster, @Value("${finance.voters:finance-0,finance-1,finance-2}") NodeName... voters) {
        Placement majority = Placement.quorum(voters);
        var options = SupervisorOptions.of(majority).redistribution(Redistribution.active(500, Duration.ofSeconds(10)));
        return DistributedSupervisor.of(cluster, "campaigns", options, Campaign::spec);
    }
}
