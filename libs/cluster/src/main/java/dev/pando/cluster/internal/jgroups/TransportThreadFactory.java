package dev.pando.cluster.internal.jgroups;

import dev.pando.core.spi.SocketPoller;
import org.jgroups.util.LazyThreadFactory;
import org.jspecify.annotations.Nullable;

/// Virtual threads. Those that read from connections have their turn among the processes if there is a poller, which
/// wakes them. Without one they are platform threads: a virtual thread that waits for bytes is woken by way of two
/// others, and there is one connection for each member.
final class TransportThreadFactory extends LazyThreadFactory {

    private static final String READER = "Connection.Receiver";

    private final @Nullable SocketPoller poller;

    TransportThreadFactory(@Nullable SocketPoller poller) {
        super("jgroups", true, true);
        this.poller = poller;
        useVirtualThreads(true);
    }

    @Override
    public Thread newThread(Runnable body, String name) {
        Thread thread = super.newThread(body, name);
        return name.startsWith(READER) ? reader(thread.getName(), body) : thread;
    }

    private Thread reader(String name, Runnable body) {
        return poller == null ? Thread.ofPlatform().daemon().name(name).unstarted(body) : poller.newThread(name, body);
    }
}
