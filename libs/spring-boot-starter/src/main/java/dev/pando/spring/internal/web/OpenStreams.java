package dev.pando.spring.internal.web;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.springframework.context.SmartLifecycle;

/// Ends the responses that never end by themselves. It stops in the first phase, before the web server begins to
/// wait for its requests.
public final class OpenStreams implements SmartLifecycle {

    /// A response that is being streamed.
    public interface Stream {
        /// Must not block.
        void end();
    }

    private final Set<Stream> streams = new LinkedHashSet<>();
    private boolean started;
    private boolean stopped;

    /// Ends the stream at once if the application is shutting down.
    public void add(Stream stream) {
        synchronized (this) {
            if (!stopped) {
                streams.add(stream);
                return;
            }
        }
        stream.end();
    }

    public synchronized void remove(Stream stream) {
        streams.remove(stream);
    }

    public synchronized int size() {
        return streams.size();
    }

    @Override
    public synchronized void start() {
        started = true;
        stopped = false;
    }

    @Override
    public void stop() {
        List<Stream> open;
        synchronized (this) {
            stopped = true;
            open = List.copyOf(streams);
        }
        open.forEach(Stream::end);
    }

    @Override
    public synchronized boolean isRunning() {
        return started && !stopped;
    }
}
