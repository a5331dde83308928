/// One node's use of a shard group's database, the `GroupDatabase`.
///
/// - The `Committer` schedules all transactions. `CommitQueues` has the design note, and moves each `Submission` from
///   `Stage` to stage. A `CommitAttempt` runs one transaction, and `Outcomes` explains a failure by an `Abort`.
/// - `BlockedWrites` orders the attempts of the writes that have met a lock. A `LockTurn` decides when a long
///   wait ends, by what `LockHolders` remembers.
/// - The `RestoreDetector` notices a database that has gone back in time.
/// - The `LeaseKeeper` renews the `NodeLease`, and `LocalShards` compares each renewal with the running shards.
@NullMarked
package dev.pando.entities.internal.commit;

import org.jspecify.annotations.NullMarked;
