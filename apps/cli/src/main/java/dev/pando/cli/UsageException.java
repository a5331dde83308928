package dev.pando.cli;

/// Invalid input from the user. The message says what, where and what to pass; it is shown alone.
public final class UsageException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /// Shows the message of a failure whose message was written for users.
    public UsageException(Exception cause) {
        super(cause.getMessage(), cause);
    }

    public UsageException(String message, Throwable cause) {
        super(message, cause);
    }

    public UsageException(String message) {
        super(message);
    }
}
