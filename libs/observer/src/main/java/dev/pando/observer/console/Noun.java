package dev.pando.observer.console;

import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.internal.SupervisorAccess;

/// The console's word for the children of its distributed supervisors.
record Noun(String one, String many) {

    static final Noun WORKER = new Noun("worker", "workers");
    static final Noun SHARD = new Noun("shard", "shards");

    /// For workers and shards together.
    static final Noun CHILD = new Noun("child", "children");

    static Noun of(DistributedSupervisor supervisor) {
        return SupervisorAccess.hasWorkers(supervisor) ? WORKER : SHARD;
    }

    String counted(int count) {
        return Operator.counted(count, one, many);
    }
}
