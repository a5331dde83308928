package dev.pando.proof.simulate;

/// A protocol of the library under simulated faults, and what is wanted of it.
enum SimulationSuite {
    /// Sessions between nodes: words in order, none missing, none of an earlier session in a later, each end told
    /// once, nobody who sends left waiting.
    SESSIONS,
    /// Children of a distributed supervisor: none lost, one of each, each loser ended once.
    CHILDREN,
    /// Children with a quorum of voters, under cuts, pauses and crashes: never two of one that was there before,
    /// none lost, and supervisors that outlast it.
    QUORUM,
    /// Names and topics of the available registries, whose servers are killed on the way: one holder of each name,
    /// known everywhere with its value, listeners told the same, each loser told once.
    NAMES,
    /// Names that a majority grants, Raft included, also when all voters restart: what callers are answered is what
    /// one copy of the names would say, and nobody acts for a key after a later holder.
    GLOBAL,
    /// Groups, whose servers are killed on the way: each node lists the members that live, each as often as it has
    /// joined, and whoever monitors them has been told the same.
    GROUPS,
    /// Many ask for the same worker at once, on all nodes; there is one, and its donation is recorded once.
    ROUTER,
    /// Workers that end when they have nothing to do, under faults: each request is answered, none is handled again
    /// because the worker that had handled it has ended, and all nodes forget the workers.
    PASSIVATION,
    /// Servers whose state survives a crash, while nodes, network and store fail: each request that was answered is
    /// in the state, and none is there twice.
    DURABLE,
    /// Durable servers of two builds, routers, passivation, timers and names at once, with their defaults, while
    /// handlers, nodes, network and store fail: nothing is lost or applied twice, and all is answered in the end.
    CROSSING,
    /// A small registry of this command's own, which is sound, and in which faults can be planted.
    FIXTURE,
    /// Small sessions of this command's own, which are sound, and in which a fault can be planted.
    RELAY;

    /// A fault that is built in to see that it is found.
    enum Bug {
        /// The guide's own sample: look whether there is a worker, and start one if not.
        CHECK_THEN_ACT(ROUTER),
        /// Workers that end by themselves when nothing has come for a while, and forget what they have answered.
        FORGET_ANSWERS(PASSIVATION),
        /// Groups that are lost with the server that keeps them, as in OTP.
        FORGET_GROUPS(GROUPS),
        /// A store of states that confirms changes before they are on its disk.
        LYING_DISK(DURABLE),
        /// A store that commits the timers of a change apart from its state.
        SPLIT_COMMIT(CROSSING),
        /// A store that gives the next process of a server only its last answer.
        FORGET_STORED_ANSWERS(CROSSING),
        /// A router that gives up when a start finds the store unavailable.
        ROUTER_GIVES_UP(CROSSING),
        /// A child that is not started again after it has crashed too often.
        DEAD_FOR_GOOD(CROSSING),
        /// Voters whose disks do not keep what they say they have.
        FORGETFUL_DISKS(GLOBAL),
        /// A node where what a holder does goes on when its lease is over.
        ENDLESS_LEASE(GLOBAL),
        /// A registry that tells a node of its names when it sees it first, and not after a flap.
        NO_REANNOUNCE(FIXTURE),
        /// A registry in which each node keeps what it has heard first.
        NO_MERGE_RULE(FIXTURE),
        /// A registry that tells who has lost a name twice.
        ENDED_TWICE(FIXTURE),
        /// Sessions that let in what was sent in an earlier one.
        EARLIER_SESSION(RELAY);

        private final SimulationSuite suite;

        Bug(SimulationSuite suite) {
            this.suite = suite;
        }

        /// Which suite has to find it.
        SimulationSuite suite() {
            return suite;
        }
    }

    /// Runs it once.
    ///
    /// @throws dev.pando.testkit.SimulationFailure when something is not as wanted
    void run(Trial trial) {
        switch (this) {
            case SESSIONS -> new SimulatedSessions((cluster, _) -> new SimulatedSessions.Own(cluster), true).run(trial);
            case CHILDREN -> new SimulatedChildren().run(trial);
            case QUORUM -> new SimulatedQuorum().run(trial);
            case NAMES -> new SimulatedNames().run(trial);
            case GLOBAL -> new SimulatedGlobal().run(trial);
            case GROUPS -> new SimulatedGroups().run(trial);
            case ROUTER -> new SimulatedRouter().run(trial);
            case PASSIVATION -> new SimulatedPassivation().run(trial);
            case DURABLE -> new SimulatedDurable().run(trial);
            case CROSSING -> new SimulatedCrossing().run(trial);
            case FIXTURE -> new SimulatedNames().runFixture(trial);
            case RELAY -> new SimulatedSessions(FixtureRelay::start, false).run(trial);
        }
    }
}
