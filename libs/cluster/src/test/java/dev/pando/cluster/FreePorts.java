package dev.pando.cluster;

import dev.pando.cluster.internal.jgroups.EngineConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/// Ports that a node can have now: the port itself and the failure detector's beside it. Below the ranges from which
/// the system takes ports for outgoing connections, and [DirectoryEngines] random ones.
///
/// Tests that run at the same time get different ports, also in several JVMs: each JVM gives away ports from blocks of
/// its own. It has a block while it holds the first port of it.
public final class FreePorts {

    private static final int FIRST = 10_000;
    private static final int BLOCK = 2 * EngineConfig.DETECTOR_OFFSET;
    private static final int BLOCKS = 50;
    /// Afterwards a JVM begins with its first block again, and leaves the others to other JVMs.
    private static final int OWN_BLOCKS_MAX = 8;

    private static final Deque<ServerSocket> OWN_BLOCKS = new ArrayDeque<>();
    /// The first port of the last block that was not given away yet, and the end of them.
    private static int next;

    private static int end;

    public static List<Integer> take(int count) {
        return IntStream.range(0, count).mapToObj(_ -> row(1).getFirst()).toList();
    }

    /// So many in a row.
    public static synchronized List<Integer> row(int count) {
        while (true) {
            if (next + count > end) {
                next = nextBlock() + 1;
                end = next - 1 + EngineConfig.DETECTOR_OFFSET;
            }
            List<Integer> row = IntStream.range(next, next + count).boxed().toList();
            next += count;
            if (row.stream().allMatch(port -> isFree(port) && isFree(port + EngineConfig.DETECTOR_OFFSET))) {
                return row;
            }
        }
    }

    /// The first port of a block that belongs to this JVM from now on, or has for the longest time.
    private static int nextBlock() {
        int start = ThreadLocalRandom.current().nextInt(BLOCKS);
        for (int i = 0; i < BLOCKS && OWN_BLOCKS.size() < OWN_BLOCKS_MAX; i++) {
            try {
                OWN_BLOCKS.addLast(occupy(FIRST + BLOCK * ((start + i) % BLOCKS)));
                return OWN_BLOCKS.getLast().getLocalPort();
            } catch (IOException e) {
                // Another JVM has it.
            }
        }
        OWN_BLOCKS.addLast(OWN_BLOCKS.removeFirst());
        return OWN_BLOCKS.getLast().getLocalPort();
    }

    /// Takes a port until it is closed.
    public static ServerSocket occupy(int port) throws IOException {
        ServerSocket socket = new ServerSocket();
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return socket;
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = occupy(port)) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    private FreePorts() {}
}
