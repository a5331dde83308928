package dev.pando.proof.chaos.testbed;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.pando.core.Pid;
import dev.pando.core.Token;
import java.util.Optional;

/// A line from a node in a namespace. Times are of the machine's monotonic clock, which all processes share.
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "line")
@JsonSubTypes({
    @JsonSubTypes.Type(value = NodeLine.Ready.class, name = "ready"),
    @JsonSubTypes.Type(value = NodeLine.Joined.class, name = "joined"),
    @JsonSubTypes.Type(value = NodeLine.Changed.class, name = "changed"),
    @JsonSubTypes.Type(value = NodeLine.Answer.class, name = "answer"),
    @JsonSubTypes.Type(value = NodeLine.Sampled.class, name = "sampled"),
    @JsonSubTypes.Type(value = NodeLine.Named.class, name = "named"),
    @JsonSubTypes.Type(value = NodeLine.Listed.class, name = "listed"),
    @JsonSubTypes.Type(value = NodeLine.Stands.class, name = "stands"),
    @JsonSubTypes.Type(value = NodeLine.Counted.class, name = "counted"),
    @JsonSubTypes.Type(value = NodeLine.Asked.class, name = "asked"),
    @JsonSubTypes.Type(value = NodeLine.Told.class, name = "told"),
    @JsonSubTypes.Type(value = NodeLine.Wrote.class, name = "wrote"),
    @JsonSubTypes.Type(value = NodeLine.Lost.class, name = "lost")
})
public sealed interface NodeLine {

    /// The process runs, and begins to look for the others.
    record Ready(long nanos) implements NodeLine {}

    /// The node runs, and is in a cluster of its own or with others.
    record Joined(long incarnation, long nanos) implements NodeLine {}

    /// A node event.
    ///
    /// @param reason empty when the peer is up
    record Changed(long nanos, String peer, long incarnation, boolean up, String reason) implements NodeLine {}

    /// The one answer to a question.
    sealed interface Answered extends NodeLine {
        long number();
    }

    record Answer(long number, TalkSnapshot snapshot) implements Answered {}

    record Named(long number, NamesSnapshot snapshot) implements Answered {}

    record Listed(long number, ChildrenSnapshot snapshot) implements Answered {}

    record Stands(long number, GrantsSnapshot snapshot) implements Answered {}

    /// The entries of a node.
    ///
    /// @param held the keys of its own living processes
    /// @param joined the groups of these processes
    /// @param found the keys that the node finds, wherever their holders are
    /// @param members the members of groups that the node finds
    record Counted(long number, Sample.Sum held, Sample.Sum joined, Sample.Sum found, Sample.Sum members)
            implements Answered {}

    /// What happens on a node to names that a majority grants.
    sealed interface Noted extends NodeLine {}

    /// A deed begins, see [RegistryOperation].
    record Asked(long operation, RegistryOperation.Kind kind, String key, Optional<Pid> pid, long nanos)
            implements Noted {}

    /// What came of it.
    record Told(long operation, RegistryOperation.Answer answer, long nanos) implements Noted {}

    /// Somebody writes to the sink.
    ///
    /// @param holds it is the holder, whose lease was valid at that moment; else code that it has left behind
    record Wrote(String key, Token token, boolean holds, long nanos) implements Noted {}

    /// A holder lives that has not given its key up, and does not hold it any more.
    record Lost(String key, Pid pid, long nanos) implements Noted {}

    /// What a node that rests knows of the names differs from what it said last.
    record Sampled(Sample sample) implements NodeLine {}
}
