package dev.pando.global.internal.raft;

import dev.pando.global.internal.raft.RaftFrame.Chunk;
import dev.pando.global.internal.raft.RaftFrame.Entry;
import dev.pando.global.internal.raft.RaftFrame.Group;
import dev.pando.global.internal.raft.RaftFrame.Operation;
import io.microraft.MembershipChangeMode;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.BaseLogEntry;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.TriggerLeaderElectionRequest;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import java.util.List;
import java.util.Optional;

/// Converts MicroRaft's messages into records and back.
public final class RaftModels {

    public static final RaftModelFactory MAKE = new DefaultRaftModelFactory();

    private RaftModels() {}

    static RaftFrame frame(RaftMessage message) {
        int term = message.getTerm();
        return switch (message) {
            case AppendEntriesRequest m ->
                new RaftFrame.AppendEntries(
                        term,
                        m.getPreviousLogTerm(),
                        m.getPreviousLogIndex(),
                        m.getCommitIndex(),
                        Batches.of(
                                        m.getLogEntries().stream()
                                                .map(RaftModels::entry)
                                                .toList(),
                                        entry -> entry.operation().size())
                                .getFirst(),
                        m.getQuerySequenceNumber(),
                        m.getFlowControlSequenceNumber());
            case AppendEntriesSuccessResponse m ->
                new RaftFrame.Appended(
                        term, m.getLastLogIndex(), m.getQuerySequenceNumber(), m.getFlowControlSequenceNumber());
            case AppendEntriesFailureResponse m ->
                new RaftFrame.NotAppended(
                        term,
                        m.getExpectedNextIndex(),
                        0,
                        m.getQuerySequenceNumber(),
                        m.getFlowControlSequenceNumber());
            case InstallSnapshotRequest m ->
                new RaftFrame.InstallSnapshot(
                        term,
                        m.isSenderLeader(),
                        m.getSnapshotTerm(),
                        m.getSnapshotIndex(),
                        m.getTotalSnapshotChunkCount(),
                        Optional.ofNullable(m.getSnapshotChunk()).map(RaftModels::chunk),
                        RaftVoter.all(m.getSnapshottedMembers()),
                        group(m.getGroupMembersView()),
                        m.getQuerySequenceNumber(),
                        m.getFlowControlSequenceNumber());
            case InstallSnapshotResponse m ->
                new RaftFrame.Installing(
                        term,
                        m.getSnapshotIndex(),
                        m.getRequestedSnapshotChunkIndex(),
                        m.getQuerySequenceNumber(),
                        m.getFlowControlSequenceNumber());
            case PreVoteRequest m -> new RaftFrame.PreVote(term, m.getLastLogTerm(), m.getLastLogIndex());
            case PreVoteResponse m -> new RaftFrame.PreVoted(term, m.isGranted());
            case VoteRequest m -> new RaftFrame.Vote(term, m.getLastLogTerm(), m.getLastLogIndex(), m.isSticky());
            case VoteResponse m -> new RaftFrame.Voted(term, m.isGranted());
            case TriggerLeaderElectionRequest m ->
                new RaftFrame.ElectNow(term, m.getLastLogTerm(), m.getLastLogIndex());
            default -> throw new IllegalArgumentException("a message of an unknown kind: " + message);
        };
    }

    static RaftMessage message(Object group, RaftVoter sender, RaftFrame frame) {
        int term = frame.term();
        return switch (frame) {
            case RaftFrame.AppendEntries f ->
                MAKE.createAppendEntriesRequestBuilder()
                        .setGroupId(group)
                        .setSender(sender)
                        .setTerm(term)
                        .setPreviousLogTerm(f.previousTerm())
                        .setPreviousLogIndex(f.previousIndex())
                        .setCommitIndex(f.commitIndex())
                        .setLogEntries(
                                f.entries().stream().map(RaftModels::logEntry).toList())
                        .setQuerySequenceNumber(f.query())
                        .setFlowControlSequenceNumber(f.flow())
                        .build();
            case RaftFrame.Appended f ->
                MAKE.createAppendEntriesSuccessResponseBuilder()
                        .setGroupId(group)
                        .setSender(sender)
                        .setTerm(term)
                        .setLastLogIndex(f.lastIndex())
                        .setQuerySequenceNumber(f.query())
                        .setFlowControlSequenceNumber(f.flow())
                        .build();
            case RaftFrame.NotAppended f ->
                MAKE.createAppendEntriesFailureResponseBuilder()
                        .setGroupId(group)
                        .setSender(sender)
                        .setTerm(term)
                        .setExpectedNextIndex(f.expectedIndex())
                        .setQuerySequenceNumber(f.query())
                        .setFlowControlSequenceNumber(f.flow())
                        .build();
            case RaftFrame.InstallSnapshot f ->
                MAKE.createInstallSnapshotRequestBuilder()
                        .setGroupId(group)
                        .setSender(sender)
                        .setTerm(term)
                        .setSenderLeader(f.leader())
                        .setSnapshotTerm(f.snapshotTerm())
                        .setSnapshotIndex(f.snapshotIndex())
                        .setTotalSnapshotChunkCount(f.chunks())
                        .setSnapshotChunk(
                                f.chunk().map(RaftModels::snapshotChunk).orElse(null))
                        .setSnapshottedMembers(List.copyOf(f.holders()))
                        .setGroupMembersView(members(f.group()))
                        .setQuerySequenceNumber(f.query())
                        .setFlowControlSequenceNumber(f.flow())
                        .build();
            case RaftFrame.Installing f ->
                MAKE.createInstallSnapshotResponseBuilder()
                        .setGroupId(group)
                        .setSender(sender)
                        .setTerm(term)
                        .setSnapshotIndex(f.snapshotIndex())
                        .setRequestedSnapshotChunkIndex(f.wanted())
                        .setQuerySequenceNumber(f.query())
                        .setFlowControlSequenceNumber(f.flow())
                        .build();
            case RaftFrame.PreVote f ->
                MAKE.createPreVoteRequestBuilder()
                        .setGroupId(group)
                        .setSender(sender)
                        .setTerm(term)
                        .setLastLogTerm(f.lastTerm())
                        .setLastLogIndex(f.lastIndex())
                        .build();
            case RaftFrame.PreVoted f ->
                MAKE.createPreVoteResponseBuilder()
                        .setGroupId(group)
                        .setSender(sender)
                        .setTerm(term)
                        .setGranted(f.granted())
                        .build();
            case RaftFrame.Vote f ->
                MAKE.createVoteRequestBuilder()
                        .setGroupId(group)
                        .setSender(sender)
                        .setTerm(term)
                        .setLastLogTerm(f.lastTerm())
                        .setLastLogIndex(f.lastIndex())
                        .setSticky(f.sticky())
                        .build();
            case RaftFrame.Voted f ->
                MAKE.createVoteResponseBuilder()
                        .setGroupId(group)
                        .setSender(sender)
                        .setTerm(term)
                        .setGranted(f.granted())
                        .build();
            case RaftFrame.ElectNow f ->
                MAKE.createTriggerLeaderElectionRequestBuilder()
                        .setGroupId(group)
                        .setSender(sender)
                        .setTerm(term)
                        .setLastLogTerm(f.lastTerm())
                        .setLastLogIndex(f.lastIndex())
                        .build();
        };
    }

    static Entry entry(BaseLogEntry entry) {
        return new Entry(entry.getIndex(), entry.getTerm(), operation(entry.getOperation()));
    }

    public static LogEntry logEntry(Entry entry) {
        return MAKE.createLogEntryBuilder()
                .setIndex(entry.index())
                .setTerm(entry.term())
                .setOperation(operation(entry.operation()))
                .build();
    }

    /// Commands for the state machine stay records. Membership changes are converted for MicroRaft.
    private static Operation operation(Object operation) {
        return switch (operation) {
            case Operation carried -> carried;
            case UpdateRaftGroupMembersOp regroup ->
                new Operation.ChangeMembers(
                        RaftVoter.all(regroup.getMembers()),
                        RaftVoter.all(regroup.getVotingMembers()),
                        RaftVoter.of(regroup.getEndpoint()),
                        regroup.getMode().name());
            default -> throw new IllegalArgumentException("an operation of an unknown kind: " + operation);
        };
    }

    private static Object operation(Operation operation) {
        return switch (operation) {
            case Operation.Carried carried -> carried;
            case Operation.ChangeMembers regroup ->
                MAKE.createUpdateRaftGroupMembersOpBuilder()
                        .setMembers(List.copyOf(regroup.members()))
                        .setVotingMembers(List.copyOf(regroup.voting()))
                        .setEndpoint(regroup.changed())
                        .setMode(MembershipChangeMode.valueOf(regroup.mode()))
                        .build();
        };
    }

    static Chunk chunk(SnapshotChunk chunk) {
        return new Chunk(
                chunk.getIndex(),
                chunk.getTerm(),
                chunk.getSnapshotChunkIndex(),
                chunk.getSnapshotChunkCount(),
                (Encoded) chunk.getOperation(),
                group(chunk.getGroupMembersView()));
    }

    static SnapshotChunk snapshotChunk(Chunk chunk) {
        return MAKE.createSnapshotChunkBuilder()
                .setIndex(chunk.index())
                .setTerm(chunk.term())
                .setSnapshotChunkIndex(chunk.number())
                .setSnapshotChunkCount(chunk.count())
                .setOperation(chunk.content())
                .setGroupMembersView(members(chunk.group()))
                .build();
    }

    static Group group(RaftGroupMembersView view) {
        return new Group(view.getLogIndex(), RaftVoter.all(view.getMembers()), RaftVoter.all(view.getVotingMembers()));
    }

    static RaftGroupMembersView members(Group group) {
        return MAKE.createRaftGroupMembersViewBuilder()
                .setLogIndex(group.index())
                .setMembers(List.copyOf(group.members()))
                .setVotingMembers(List.copyOf(group.voting()))
                .build();
    }
}
