package dev.pando.proof.chaos.donations;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;

/// A line from the process of the clients. Times are of the machine's monotonic clock, which all processes share.
@JsonTypeInfo(use = JsonTypeInfo.Id.MINIMAL_CLASS)
sealed interface ClientLine {

    /// A request has ended.
    ///
    /// @param number of the donation
    /// @param node from 1
    /// @param status of HTTP; 0 if there was no answer
    /// @param shown the currency and the amount that the answer shows
    /// @param retryAfter whether the answer says when to send the request again
    /// @param begun when the client has sent the request for the first time
    /// @param sent when it has sent it this time
    /// @param ended when it had the answer, or gave up
    record Tried(
            int number,
            Errand errand,
            int node,
            int status,
            Optional<String> shown,
            boolean retryAfter,
            long begun,
            long sent,
            long ended)
            implements ClientLine {

        private static final int ACCEPTED = 202;
        private static final int TOO_MANY = 429;
        private static final int CLIENT_ERROR = 400;
        private static final int SERVER_ERROR = 500;

        boolean isAnswered() {
            return status != 0;
        }

        boolean isGood() {
            return isAnswered() && status < CLIENT_ERROR;
        }

        /// Whether the node has promised only its journal.
        boolean isJournaled() {
            return status == ACCEPTED;
        }

        boolean isRecorded() {
            return isGood() && !isJournaled();
        }

        boolean isServerError() {
            return status >= SERVER_ERROR;
        }

        boolean isRefused() {
            return status >= CLIENT_ERROR && status < SERVER_ERROR && status != TOO_MANY;
        }

        /// Whether the client need not send it again.
        boolean isFinal() {
            return isGood() || isRefused();
        }
    }

    /// The totals that a node reports after the last donation.
    ///
    /// @param totals by currency
    record Totals(int node, Map<String, Total> totals) implements ClientLine {}

    /// A sample of a node's journal.
    ///
    /// @param oldest the number of its oldest donation; 0 if there is none
    /// @param sent when the client has asked
    record Pending(int node, int count, int oldest, long sent) implements ClientLine {}

    /// A donation that the service lists as a conflict after the last replay.
    record Conflict(Books.Row donation) implements ClientLine {}

    record Total(long donations, BigDecimal amount) {

        static final Total NONE = new Total(0, BigDecimal.ZERO);

        Total plus(Total other) {
            return new Total(donations + other.donations, amount.add(other.amount));
        }

        /// Equal to the cent, however many decimals are written.
        boolean isSameAs(Total other) {
            return donations == other.donations && amount.compareTo(other.amount) == 0;
        }

        @Override
        public String toString() {
            return donations + " donations, " + amount.toPlainString();
        }
    }
}
