/// The other nodes of a shard group, as the database knows them.
///
/// `PeerWatch` follows their leases, and keeps `Peers` current: which nodes are out of reach, and which kinds each
/// one knows. `Admission` refuses a node of another application. `DatabaseRelay` carries calls to the nodes that are
/// out of reach through the database.
@NullMarked
package dev.pando.entities.internal.peers;

import org.jspecify.annotations.NullMarked;
