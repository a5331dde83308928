package dev.pando.spring;

import static java.util.Objects.requireNonNull;

import dev.pando.cluster.topics.Presence;
import dev.pando.cluster.topics.PresenceDiff;
import dev.pando.cluster.topics.Topic;
import dev.pando.spring.internal.web.EventStream;
import dev.pando.spring.internal.web.OpenStreams;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/// Sends topics and presence to browsers as server-sent events. It is a bean in a Spring MVC application.
///
/// ```java
/// @GetMapping("/alerts")
/// SseEmitter alerts() {
///     return streams.of(pando.topic("alerts", String.class));
/// }
/// ```
///
/// The data of an event is JSON, written by the application's message converters; a `String` is sent as it is. A
/// stream sends heartbeats, and releases its subscriptions and presence entries when the client has gone. It ends
/// when the client is too slow for its topic, and as soon as the application begins to shut down. A browser's
/// `EventSource` then reconnects after a second.
///
/// Messages that are published while a client is not connected do not reach it. Begin the stream with a
/// [Builder#snapshot] if the client must catch up.
public final class EventStreams {

    /// The name that `EventSource.onmessage` receives.
    private static final String DEFAULT_EVENT = "message";

    private final OpenStreams open;
    private final Duration heartbeat;
    private final Duration presenceHeartbeat;

    /// @hidden
    public EventStreams(OpenStreams open, Duration heartbeat, Duration presenceHeartbeat) {
        this.open = open;
        this.heartbeat = heartbeat;
        this.presenceHeartbeat = presenceHeartbeat;
    }

    /// A stream of a topic's messages, for `EventSource.onmessage`.
    public SseEmitter of(Topic<?> topic) {
        return builder().topic(DEFAULT_EVENT, topic).open();
    }

    /// A stream of [PresenceDiff]s that begins with a snapshot, for `EventSource.onmessage`.
    public SseEmitter of(Presence<?> presence) {
        return builder().presence(DEFAULT_EVENT, presence).open();
    }

    /// Begins a stream of several sources, each with its own event name. Prefer that to several streams: over
    /// HTTP/1.1, a browser opens at most six connections to a host.
    ///
    /// ```java
    /// @GetMapping("/alerts")
    /// SseEmitter alerts(Principal user) {
    ///     Topic<String> alerts = pando.topic("alerts", String.class);
    ///     Presence<String> readers = alerts.presence(String.class);
    ///     return streams.builder()
    ///             .topic("alerts", alerts)
    ///             .presence("readers", readers)
    ///             .track(readers, user.getName(), "online")
    ///             .open();
    /// }
    /// ```
    public Builder builder() {
        return new Builder();
    }

    /// The sources of one stream.
    public final class Builder {

        private final List<Consumer<EventStream>> sources = new ArrayList<>();
        private Duration interval = heartbeat;

        private Builder() {}

        /// Sends the current state first. Whenever a topic may have missed messages, the stream ends, so that the
        /// browser reconnects and gets the state again.
        ///
        /// The state is read after subscribing, so no change falls between it and the messages. A message that
        /// follows may repeat a change that the state contains already.
        ///
        /// @param state runs once, in [#open], and so with the tenant and the user of the request
        public Builder snapshot(String event, Supplier<?> state) {
            requireNonNull(state, "state");
            return add(event, stream -> stream.snapshot(event, state));
        }

        /// Sends a topic's messages.
        public Builder topic(String event, Topic<?> topic) {
            requireNonNull(topic, "topic");
            return add(event, stream -> stream.relay(topic.subscribe(message -> stream.emit(event, message))));
        }

        /// Sends a presence's [PresenceDiff]s, beginning with its snapshot.
        public Builder presence(String event, Presence<?> presence) {
            requireNonNull(presence, "presence");
            return add(event, stream -> stream.relay(presence.subscribe(diff -> stream.emit(event, diff))));
        }

        /// Keeps a key present while the stream is open. A server notices a closed tab only when a write fails, so
        /// the key leaves within two heartbeats: 2 seconds by default.
        public <V> Builder track(Presence<V> presence, String key, V value) {
            requireNonNull(presence, "presence");
            sources.add(stream -> stream.onEnd(presence.track(key, value)::close));
            interval = presenceHeartbeat;
            return this;
        }

        /// Subscribes, and returns the stream. Return it from the controller's method.
        ///
        /// An exception of a snapshot propagates. But if an entity is unavailable or does not answer in time,
        /// the stream ends normally, because a browser never reconnects after an error status.
        public SseEmitter open() {
            return EventStream.open(open, interval, sources);
        }

        private Builder add(String event, Consumer<EventStream> source) {
            if (event.isBlank() || event.contains("\n") || event.contains("\r")) {
                throw new IllegalArgumentException("an event needs a name of one line, such as \"bid\"");
            }
            sources.add(source);
            return this;
        }
    }
}
