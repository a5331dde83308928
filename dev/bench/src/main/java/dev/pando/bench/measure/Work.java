package dev.pando.bench.measure;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// One measurement in fresh virtual machines. Each gives one or more rows of the report.
public enum Work {
    /// One process calls one server.
    CALL1,
    /// Eight processes call one server.
    CALL8,
    /// One virtual thread that is not a process calls one server. Then [#MANY] threads call one server each.
    OUTSIDE,
    /// One process casts to one server.
    CAST,
    /// One process sends to one plain process.
    SEND,
    /// Two plain processes send one message to and fro.
    PINGPONG,
    /// One message goes round a ring of plain processes.
    RING,
    /// One process starts plain processes, which end at once; after each thousand it waits until all have run.
    SPAWN,
    /// One process starts linked servers, one after the other, and waits for the `init` of each.
    START,
    /// Plain processes that wait for messages.
    PROCESSES,
    /// Servers that wait for messages.
    SERVERS,
    /// A tree of processes is built, and the numbers of its leaves are added up on the way back.
    SKYNET,
    /// Savina: processes ping each other at random.
    BIG,
    /// Savina: accounts transfer money with synchronous requests.
    BANKING,
    /// Savina: dining philosophers get their forks from an arbitrator.
    PHILOSOPHERS,
    /// Savina: creatures meet in pairs through a broker.
    CHAMENEOS,
    /// A million servers are started and stopped.
    MILLION,
    /// One process calls one server of the other node.
    RPC1(Suite.CLUSTER),
    /// As many processes as [#MANY] call one server of the other node.
    RPC64(Suite.CLUSTER),
    /// One process sends messages of 64 bytes to one process of the other node.
    STREAM1(Suite.CLUSTER),
    /// As many processes as [#MANY] do.
    STREAM64(Suite.CLUSTER),
    /// One process sends messages of 1 KiB.
    STREAM1K(Suite.CLUSTER),
    /// Ten thousand processes join a group each, until the other node lists them.
    GROUPS(Suite.CLUSTER),
    /// Ten thousand processes join one group, until the other node lists them.
    GROUP(Suite.CLUSTER),
    /// One process registers names, one after the other, while they are replicated.
    REGISTER(Suite.REGISTRY),
    /// One process registers names, until all nodes know them.
    VISIBLE(Suite.REGISTRY),
    /// One process looks names up.
    LOOKUP(Suite.REGISTRY),
    /// Names that a node knows from others.
    COPIES(Suite.REGISTRY),
    /// A node joins and receives all names.
    JOIN(Suite.REGISTRY),
    /// Processes claim one key at once, on one node and on all.
    CONTEND(Suite.REGISTRY),
    /// One process starts children of a distributed supervisor, one after the other.
    START1(Suite.FAILOVER),
    /// As many processes as [#MANY] do.
    START64(Suite.FAILOVER),
    /// As many processes as [#MANY] call the children on all nodes.
    CALL64(Suite.FAILOVER),
    /// A node that has a third of ten thousand children is killed.
    KILL(Suite.FAILOVER),
    /// A node is killed again and again, each time with a third of a thousand children.
    KILLS(Suite.FAILOVER),
    /// One process registers names, each granted by a majority, one after the other.
    REGISTER1(Suite.GLOBAL),
    /// As many processes as [#MANY] do.
    REGISTER64(Suite.GLOBAL),
    /// One process looks names up that are held on another node.
    WHEREIS(Suite.GLOBAL),
    /// As many processes as [#MANY] ask a majority who holds a name.
    READ64(Suite.GLOBAL),
    /// The node that leads the voters is killed again and again.
    LEADER(Suite.GLOBAL);

    public static final int MANY = 64;

    /// The mailbox may have to hold all of them.
    private static final long MESSAGES_MAX = 1 << 20;

    /// All of them, or their holders, are alive at once.
    private static final long SERVERS_MAX = 1 << 17;

    private final Suite suite;

    Work() {
        this(Suite.LOCAL);
    }

    Work(Suite suite) {
        this.suite = suite;
    }

    /// Where it is done.
    public Suite suite() {
        return suite;
    }

    /// The works of a suite.
    public static List<Work> all(Suite suite) {
        return Arrays.stream(values()).filter(work -> work.suite == suite).toList();
    }

    /// Whether it sends one-way messages to another node.
    public boolean isStream() {
        return this == STREAM1 || this == STREAM64 || this == STREAM1K;
    }

    /// The name on the command line and in JSON.
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Work of(String id) {
        return valueOf(id.toUpperCase(Locale.ROOT));
    }

    /// How many operations may be done between two readings of the clock.
    public long operationsMax() {
        return switch (this) {
            case CAST, SEND, STREAM1, STREAM64, STREAM1K -> MESSAGES_MAX;
            case START, REGISTER1, REGISTER64 -> SERVERS_MAX;
            case CALL1, CALL8, OUTSIDE, PINGPONG, RING, SPAWN, RPC1, RPC64, LOOKUP, CALL64, WHEREIS, READ64 ->
                Long.MAX_VALUE;
            default -> 1;
        };
    }

    @Override
    public String toString() {
        return id();
    }
}
