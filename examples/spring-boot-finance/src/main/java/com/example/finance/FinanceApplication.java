package com.example.finance;

import dev.pando.cluster.Cluster;
import dev.pando.horde.*;
import java.time.Duration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
public class FinanceApplication {
    @Bean
    DistributedSupervisor campaigns(Cluster cluster) {
        Placement majority = Placement.quorum("finance-0", "finance-1", "finance-2");
        var options = SupervisorOptions.of(majority).redistribution(Redistribution.active(500, Duration.ofSeconds(10)));
        return DistributedSupervisor.of(cluster, "campaigns", options, Campaign::spec);
    }

    public static void main(String[] arguments) {
        SpringApplication.run(FinanceApplication.class, arguments);
    }
}
