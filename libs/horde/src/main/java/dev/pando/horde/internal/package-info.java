/// What the registry and the supervisor of `horde` share. No API: it may change with each release.
///
/// - [GroupedLog]: one log line for what happens to many keys at once
/// - [Retry]: tries a request again until its time is up
@NullMarked
package dev.pando.horde.internal;

import org.jspecify.annotations.NullMarked;
