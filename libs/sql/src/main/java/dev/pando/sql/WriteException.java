package dev.pando.sql;

import org.jspecify.annotations.Nullable;

/// A write of a [BatchWriter] did not succeed. [#reason] says whether it can have reached the table.
public final class WriteException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /// Why a write did not succeed.
    public enum Reason {
        /// The database refuses this write. It is not in the table.
        FAILED,
        /// Too many writes are waiting. It is not in the table and never will be.
        OVERLOADED,
        /// The database was unavailable or the row was locked until the deadline, or the writer is closed. It is not in
        /// the table and never will be.
        UNAVAILABLE,
        /// The deadline passed during the transaction, or the answer to its commit was lost. It may be in the table.
        UNCONFIRMED
    }

    private final Reason reason;

    WriteException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
