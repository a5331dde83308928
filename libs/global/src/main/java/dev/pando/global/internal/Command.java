package dev.pando.global.internal;

import dev.pando.core.NodeName;
import dev.pando.core.wire.Codec;
import dev.pando.core.wire.WireException;
import dev.pando.core.wire.WireName;
import dev.pando.global.internal.raft.Encoded;
import java.util.List;

/// What the voters agree on, one after the other: the content of their log.
public sealed interface Command {

    /// The wire names of these types begin with this. They stay as release 0.1 had them.
    String RELEASED = "dev.pando.global.Order$";

    /// Writes and reads commands and the parts of snapshots. Records go by the names of their fields, so that releases
    /// may differ in them.
    Codec CODEC = Codec.builder().roots(Command.class, GrantBook.Part.class).build();

    static Encoded encode(Command command) {
        return new Encoded(CODEC.encode(command));
    }

    /// Reads a command.
    ///
    /// @throws WireException when it is a command of a later release
    static Command decode(Encoded command) {
        return CODEC.decode(Command.class, command.bytes());
    }

    /// A node wants to hold names. Of one node the session with the highest incarnation and attempt counts; it
    /// ends the others, whose processes are dead by then.
    ///
    /// @param leaseNanos for how long the node holds names without asking
    @WireName(RELEASED + "Begin")
    record Begin(NodeName node, long incarnation, long attempt, long leaseNanos) implements Command {}

    /// Requests of one session, in order.
    ///
    /// @param settled the numbers below it will not be asked again
    /// @param stamp of the node's hybrid clock: what is granted comes after it
    @WireName(RELEASED + "Batch")
    record Batch(long session, long settled, long stamp, List<Request> requests) implements Command {
        public Batch {
            requests = List.copyOf(requests);
        }
    }

    /// The lease of a session is over, or its node has left.
    @WireName(RELEASED + "End")
    record End(long session) implements Command {}

    /// The first of a new leader, with which it learns what its predecessors have left.
    @WireName(RELEASED + "NewTerm")
    record NewTerm() implements Command {}

    /// One request; carried out once, however often its number comes.
    @WireName(RELEASED + "Request")
    record Request(long number, Wish wish) {}

    sealed interface Wish {
        Encoded key();

        /// About how many bytes it has.
        default int size() {
            return key().size();
        }

        /// Wants a key for a process.
        ///
        /// @param serial of a process of the session's node
        /// @param anyway whether it takes the key from another holder
        @WireName(RELEASED + "Wish$Claim")
        record Claim(Encoded key, long serial, Encoded value, boolean anyway) implements Wish {
            @Override
            public int size() {
                return key.size() + value.size();
            }
        }

        /// Gives a key up.
        ///
        /// @param serial of the process that has it
        /// @param stamp of its token, or a later one: what the process was granted afterwards stays
        @WireName(RELEASED + "Wish$Release")
        record Release(Encoded key, long serial, long stamp) implements Wish {}

        /// Frees a key whoever holds it.
        @WireName(RELEASED + "Wish$Free")
        record Free(Encoded key) implements Wish {}
    }

    // ---- what comes of them

    sealed interface Result {
        /// The session is there.
        ///
        /// @param session its number, which nobody else has
        @WireName(RELEASED + "Result$Begun")
        record Begun(long session) implements Result {}

        /// A later start of the node is there.
        @WireName(RELEASED + "Result$Outdated")
        record Outdated() implements Result {}

        /// By the order of the requests.
        @WireName(RELEASED + "Result$Answers")
        record Answers(List<Answer> answers) implements Result {
            public Answers {
                answers = List.copyOf(answers);
            }
        }

        /// There is no such session any more; nothing was done.
        @WireName(RELEASED + "Result$Over")
        record Over() implements Result {}

        @WireName(RELEASED + "Result$Done")
        record Done() implements Result {}

        /// The leader does not know what was asked for, and has left it out of the log.
        ///
        /// @param why in words
        @WireName(RELEASED + "Result$NotUnderstood")
        record NotUnderstood(String why) implements Result {}
    }

    sealed interface Answer {
        /// The process has the key.
        ///
        /// @param stamp of the token
        @WireName(RELEASED + "Answer$Granted")
        record Granted(long stamp) implements Answer {}

        @WireName(RELEASED + "Answer$Taken")
        record Taken(Holder holder) implements Answer {}

        /// The key is free, or another one's.
        ///
        /// @param held whether there was something to be given up
        /// @param stamp that of the latest token then: whoever has a later one has come after it
        @WireName(RELEASED + "Answer$Released")
        record Released(boolean held, long stamp) implements Answer {}

        /// It was answered long ago.
        @WireName(RELEASED + "Answer$Settled")
        record Settled() implements Answer {}
    }
}
