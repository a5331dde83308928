package dev.pando.proof.chaos.testbed;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// What can happen to a network of nodes.
public enum Fault {
    /// Three nodes, one of them cut off.
    CUT_2_1(3, 3),
    /// Four nodes, two and two.
    CUT_2_2(4, 4),
    /// Four nodes, one of them cut off.
    CUT_3_1(4, 4),
    /// Three nodes, each alone.
    CUT_1_1_1(3, 3),
    /// Five nodes, one of them cut off.
    CUT_4_1(5, 5),
    /// Five nodes, three and two.
    CUT_3_2(5, 5),
    /// Five nodes, in three parts.
    CUT_2_2_1(5, 5),
    /// Five nodes, one of them cut off, and as it comes back two others, or it and another.
    CUT_TWICE(5, 5),
    /// Frames of one node to one or all of the others are lost; the other direction works.
    ONE_WAY(3, Plan.NODES_MAX),
    /// One node is cut off and back, ten times.
    FLAP(3, Plan.NODES_MAX),
    /// One node's link is slow and loses frames.
    SLOW(3, Plan.NODES_MAX),
    /// One node's process is stopped while the others flood it, and goes on afterwards.
    STOP(3, Plan.NODES_MAX),
    /// One node's process is killed, and started again.
    KILL(3, Plan.NODES_MAX),
    /// Four nodes, in three parts.
    CUT_2_1_1(4, 4),
    /// Two nodes lose the link between them; both reach all others.
    LOST_LINK(3, Plan.NODES_MAX),
    /// Two nodes stop in order at the same time, and are started again.
    LEAVE(4, Plan.NODES_MAX),
    /// One node's process is stopped, another one takes its name, and the first one goes on.
    REPLACE(3, Plan.NODES_MAX),
    /// Handlers compute on all processors of one node.
    BUSY(3, Plan.NODES_MAX);

    /// From this seed on `chaos horde` draws all kinds; below it, those that release 0.1 had.
    static final long FIRST_SEED_OF_ALL = 1_000_000;

    final int nodesMin;
    final int nodesMax;

    Fault(int nodesMin, int nodesMax) {
        this.nodesMin = nodesMin;
        this.nodesMax = nodesMax;
    }

    /// Those that there can be among so many nodes, and that each command draws.
    static List<Fault> among(int nodes) {
        return allAmong(nodes).stream().filter(fault -> !fault.isForChildren()).toList();
    }

    /// What `chaos horde` draws from a seed. Whoever has kept one from release 0.1 gets the same plan again.
    static List<Fault> ofSeed(long seed, int nodes) {
        return seed < FIRST_SEED_OF_ALL ? among(nodes) : allAmong(nodes);
    }

    private static List<Fault> allAmong(int nodes) {
        return Arrays.stream(values()).filter(fault -> fault.nodesMin <= nodes).toList();
    }

    /// Whether only `chaos horde` knows what has to hold after it.
    boolean isForChildren() {
        return switch (this) {
            case CUT_2_1_1, LOST_LINK, LEAVE, REPLACE, BUSY -> true;
            case CUT_2_1, CUT_2_2, CUT_3_1, CUT_1_1_1, CUT_4_1, CUT_3_2, CUT_2_2_1 -> false;
            case CUT_TWICE, ONE_WAY, FLAP, SLOW, STOP, KILL -> false;
        };
    }

    /// Whether it leaves the nodes of one part alone with each other.
    public boolean isClean() {
        return switch (this) {
            case CUT_2_1,
                    CUT_2_2,
                    CUT_3_1,
                    CUT_1_1_1,
                    CUT_4_1,
                    CUT_3_2,
                    CUT_2_2_1,
                    CUT_2_1_1,
                    CUT_TWICE,
                    STOP,
                    KILL,
                    LEAVE -> true;
            case ONE_WAY, FLAP, SLOW, LOST_LINK, REPLACE, BUSY -> false;
        };
    }

    /// Whether it parts nodes that run from each other, once and for as long as it lasts.
    public boolean isCut() {
        return switch (this) {
            case CUT_2_1, CUT_2_2, CUT_3_1, CUT_1_1_1, CUT_4_1, CUT_3_2, CUT_2_2_1, CUT_2_1_1 -> true;
            case CUT_TWICE, ONE_WAY, FLAP, SLOW, STOP, KILL, LOST_LINK, LEAVE, REPLACE, BUSY -> false;
        };
    }

    /// Whether the nodes of the first part do nothing that they are told while it lasts.
    public boolean silences() {
        return switch (this) {
            case STOP, KILL, LEAVE, REPLACE, BUSY -> true;
            case CUT_2_1, CUT_2_2, CUT_3_1, CUT_1_1_1, CUT_4_1, CUT_3_2, CUT_2_2_1, CUT_2_1_1 -> false;
            case CUT_TWICE, ONE_WAY, FLAP, SLOW, LOST_LINK -> false;
        };
    }

    /// As it is given on the command line, where case does not matter.
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
