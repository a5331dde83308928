/// The processes behind a registry. No API.
///
/// Start here: each node runs a [RegistryServer], whose [RegistryClient] asks the voters for names. It also runs a
/// [VoterServer], whose [Voter] decides together with the others if the node votes.
///
/// On every node:
///
/// - [PendingCall]: a call that waits for the voters
/// - [PendingRequest] and [VoterDirectory]: send a request to the leader, and again until a voter has answered
/// - [NameFollower]: receives the names from a voter
/// - [SessionLease]: the names that processes of this node hold, and until when
/// - [RegistryView] and [GlobalTable]: the local copy that callers read
/// - [LockedTask]: the work of [dev.pando.global.GlobalRegistry#trans]
///
/// On voters:
///
/// - [GrantBook]: the holder of each name; a deterministic state machine
/// - [SessionLeases]: until when each node may hold its names
/// - [VoterChanges] and [QuorumChecks]: add and remove voters
/// - [NameFeed]: sends the clients all names, and then each change
///
/// Between them:
///
/// - [RegistryMessage] and [VoterMessage]: the messages of the two servers
/// - [Command]: the entries of the log, with their results; [Change] and [Holder]: their effects
/// - [AsyncSenders] and [VoterOutbox]: send without waiting for a node that hangs
///
/// The voters' log and their messages to each other are in [dev.pando.global.internal.raft].
@NullMarked
package dev.pando.global.internal;

import org.jspecify.annotations.NullMarked;
