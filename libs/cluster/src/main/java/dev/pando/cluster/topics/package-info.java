/// Publish and subscribe across a cluster, and presence: who is there.
///
/// Start with [dev.pando.cluster.topics.Topic], which you get from [dev.pando.cluster.topics.Topics].
///
/// - **Subscribing**: a `Subscriber` is a callback, and a `Subscription` ends it.
/// - **Presence**: `Presence` lists keys with values, `Tracked` is one entry, `PresenceDiff` reports changes.
///
/// The other classes are not public:
///
/// - **Delivery**: `Broker` has the `Subscribers` of each topic. A `CallbackSubscription` queues `Delivery` items
///   and runs on `Workers`; a `ProcessSubscription` uses the mailbox. `Serializer` registers and writes types.
/// - **Regions**: `Relay` sends one copy to each other region, in a `RegionStream` that repeats what is not
///   acknowledged. A `StreamReceiver` restores the order. `RelayHeader` is the protocol, and a `Drainer` runs the
///   sends that may block.
/// - **Replication**: `PresenceTable` has one `Roster` for each presence, and `PresenceReplicator` replicates it
///   in the process of `TopicServer`.
@NullMarked
package dev.pando.cluster.topics;

import org.jspecify.annotations.NullMarked;
