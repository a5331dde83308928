/// One node's use of a shard group's database, the `GroupDatabase`.
///
/// The `Committer` runs the operations of all turns in shared transactions, and explains a failure by an `Abort`.
/// The `Writer` runs the commits that have SQL of the application, in the order of the `WriteQueues`.
/// The `Timeline` notices a database that has gone back in time. The `LeaseKeeper` renews the `Lease`.
@NullMarked
package dev.pando.entities.internal.commit;

import org.jspecify.annotations.NullMarked;
