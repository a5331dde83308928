package dev.pando.proof.chaos.testbed;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.pando.core.Pid;
import dev.pando.core.Token;
import java.util.Optional;

/// A line from a node in a namespace. Times are of the machine's monotonic clock, which all processes share.
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "line")
@JsonSubTypes({
    @JsonSubTypes.Type(value = ChaosLine.Ready.class, name = "ready"),
    @JsonSubTypes.Type(value = ChaosLine.Joined.class, name = "joined"),
    @JsonSubTypes.Type(value = ChaosLine.Changed.class, name = "changed"),
    @JsonSubTypes.Type(value = ChaosLine.Answer.class, name = "answer"),
    @JsonSubTypes.Type(value = ChaosLine.Sampled.class, name = "sampled"),
    @JsonSubTypes.Type(value = ChaosLine.Named.class, name = "named"),
    @JsonSubTypes.Type(value = ChaosLine.Listed.class, name = "listed"),
    @JsonSubTypes.Type(value = ChaosLine.Stands.class, name = "stands"),
    @JsonSubTypes.Type(value = ChaosLine.Counted.class, name = "counted"),
    @JsonSubTypes.Type(value = ChaosLine.Asked.class, name = "asked"),
    @JsonSubTypes.Type(value = ChaosLine.Told.class, name = "told"),
    @JsonSubTypes.Type(value = ChaosLine.Wrote.class, name = "wrote"),
    @JsonSubTypes.Type(value = ChaosLine.Lost.class, name = "lost")
})
public sealed interface ChaosLine {

    /// The process runs, and begins to look for the others.
    record Ready(long nanos) implements ChaosLine {}

    /// The node runs, and is in a cluster of its own or with others.
    record Joined(long incarnation, long nanos) implements ChaosLine {}

    /// A node event.
    ///
    /// @param reason empty when the peer is up
    record Changed(long nanos, String peer, long incarnation, boolean up, String reason) implements ChaosLine {}

    /// The one answer to a question.
    sealed interface Answered extends ChaosLine {
        long number();
    }

    record Answer(long number, ChaosSnapshot snapshot) implements Answered {}

    record Named(long number, ChaosNamesSnapshot snapshot) implements Answered {}

    record Listed(long number, ChaosChildrenSnapshot snapshot) implements Answered {}

    record Stands(long number, ChaosGrantsSnapshot snapshot) implements Answered {}

    /// The entries of a node.
    ///
    /// @param held the keys of its own living processes
    /// @param joined the groups of these processes
    /// @param found the keys that the node finds, wherever their holders are
    /// @param members the members of groups that the node finds
    record Counted(
            long number, ChaosSample.Sum held, ChaosSample.Sum joined, ChaosSample.Sum found, ChaosSample.Sum members)
            implements Answered {}

    /// What happens on a node to names that a majority grants.
    sealed interface Noted extends ChaosLine {}

    /// A deed begins, see [ChaosOperation].
    record Asked(long operation, ChaosOperation.Kind kind, String key, Optional<Pid> pid, long nanos)
            implements Noted {}

    /// What came of it.
    record Told(long operation, ChaosOperation.Answer answer, long nanos) implements Noted {}

    /// Somebody writes to the sink.
    ///
    /// @param holds it is the holder, whose lease was valid at that moment; else code that it has left behind
    record Wrote(String key, Token token, boolean holds, long nanos) implements Noted {}

    /// A holder lives that has not given its key up, and does not hold it any more.
    record Lost(String key, Pid pid, long nanos) implements Noted {}

    /// What a node that rests knows of the names differs from what it said last.
    record Sampled(ChaosSample sample) implements ChaosLine {}
}
