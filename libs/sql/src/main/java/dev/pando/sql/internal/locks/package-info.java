/// The contract between a store, which observes the waits of writes for locks, and the entities, which schedule them.
@NullMarked
package dev.pando.sql.internal.locks;

import org.jspecify.annotations.NullMarked;
