/// The messages that replicate [dev.pando.cluster.topics.Presence]. They are in an internal package so that they are
/// not traced.
@NullMarked
package dev.pando.cluster.internal.presence;

import org.jspecify.annotations.NullMarked;
