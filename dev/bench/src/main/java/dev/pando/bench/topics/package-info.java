/// `pando bench topics`: one message to many subscribers on three nodes, and presence after a `kill -9`.
///
/// [TopicsBench] measures each `TopicSubject`, and makes the [TopicsReport].
@NullMarked
package dev.pando.bench.topics;

import org.jspecify.annotations.NullMarked;
