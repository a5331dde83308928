package com.example.finance;

import static org.junit.jupiter.api.Assertions.*;

import dev.pando.cluster.Cluster;
import dev.pando.core.*;
import dev.pando.horde.*;
import dev.pando.testkit.*;
import java.time.Duration;
import java.util.List;

class PartitionTest implements Setup<Router<String>> {
    @Override
    public Protocols protocols() {
        return Protocols.of(Campaign.class);
    }

    @Override
    public Router<String> boot(Node node, Cluster cluster) {
        NodeName[] voters = {NodeName.of("n1"), NodeName.of("n2"), NodeName.of("n3")};
        var campaigns = new CampaignConfiguration().campaigns(cluster, voters);
        node.start(Supervisor.of(Strategy.ONE_FOR_ONE, campaigns));
        return campaigns.router();
    }

    @SimulatedCluster(nodes = 3, seeds = 5)
    void onlyTheMajorityTakesDonations(TestCluster<Router<String>> cluster) {
        cluster.partition(List.of("n1"));
        cluster.runFor(Duration.ofSeconds(20));
        assertThrows(ExitException.class, () -> donate(cluster, "n1"));
        assertEquals(100, donate(cluster, "n2").total());

        cluster.heal();
        assertEquals(200, donate(cluster, "n1").total());
    }

    Campaign.Receipt donate(TestCluster<Router<String>> cluster, String name) {
        var member = cluster.member(name);
        var donation = new Campaign.Donate(100);
        return cluster.call(member.node(), () -> member.app().call("flood", donation, Duration.ofSeconds(30)));
    }
}
