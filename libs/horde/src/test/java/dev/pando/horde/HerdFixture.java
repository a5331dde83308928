package dev.pando.horde;

import java.util.List;
import org.junit.jupiter.api.AfterEach;

/// Gives each test a [Herd] of its own, which ends with the test.
abstract class HerdFixture {

    @SuppressWarnings("NullAway.Init") // each test starts it
    Herd herd;

    /// Starts the nodes, with a supervisor on each.
    List<DistributedSupervisor> supervisors(int nodes, Class<?>... children) {
        herd = new Herd(nodes, children);
        return Supervisors.on(herd);
    }

    /// Starts the nodes, with a registry on each.
    List<HordeRegistry> registries(int nodes) {
        herd = new Herd(nodes);
        return Names.on(herd);
    }

    @AfterEach
    void closeHerd() {
        if (herd != null) {
            herd.close();
        }
    }
}
