package dev.pando.core;

import dev.pando.core.internal.ReplySlot;
import dev.pando.core.wire.Feature;
import dev.pando.core.wire.Payload;
import dev.pando.core.wire.Requires;
import dev.pando.core.wire.WireException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// All that a server leaves to its successor. It takes the place of the state in an [Exported].
///
/// Each value is serialized on its own. So the server's `terminate` cannot change it any more, and a value that the
/// successor cannot read harms no other one.
///
/// @param subscriber the server, if it may forward broadcasts
/// @param broadcasts see [BroadcastFilter#export]
@Requires(Feature.PACKED_STATES)
@SuppressWarnings("ArrayRecordComponent") // never compared
record PackedState(byte[] state, List<Answer> answers, Optional<Pid> subscriber, Map<Long, Long> broadcasts) {

    /// The outcome of a request with an id.
    ///
    /// @param value the answer, or the [ExitReason] of a failure
    @Requires(Feature.PACKED_STATES)
    record Answer(Ref request, byte[] value, boolean failed) {

        static Answer of(Node node, Exported.Answered answered) {
            Object outcome = answered.answer().value();
            if (outcome instanceof ReplySlot.Failure(ExitReason reason)) {
                return new Answer(answered.request(), node.encode(reason), true);
            }
            try {
                return new Answer(answered.request(), node.encode(outcome), false);
            } catch (WireException e) {
                return new Answer(answered.request(), node.encode(lost(e)), true);
            }
        }

        Exported.Answered unpack(Node node) {
            Object outcome;
            try {
                outcome = failed ? new ReplySlot.Failure((ExitReason) node.decode(value)) : node.decode(value);
            } catch (WireException e) {
                outcome = new ReplySlot.Failure(lost(e));
            }
            return new Exported.Answered(request, new Payload(outcome));
        }

        private static ExitReason lost(WireException why) {
            return ExitReason.Other.of(
                    "the request was handled before its server moved, and the answer is lost: " + why.getMessage());
        }
    }

    List<Exported.Answered> unpackAnswers(Node node) {
        return answers.stream().map(answer -> answer.unpack(node)).toList();
    }

    /// The form of release 0.5.
    Exported plain(Node node, int version) {
        return plain(node.decode(state), version, unpackAnswers(node));
    }

    /// A state that is not packed has no room for failed requests.
    static Exported plain(Object state, int version, List<Exported.Answered> outcomes) {
        return new Exported(
                new Payload(state),
                version,
                outcomes.stream()
                        .filter(one -> !(one.answer().value() instanceof ReplySlot.Failure))
                        .toList());
    }
}
