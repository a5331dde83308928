package dev.pando.donations.service;

import java.time.Duration;
import java.util.Optional;

/// An error response, in the form of RFC 9457. It never repeats the name of a donor.
final class Problem extends RuntimeException {

    private static final long serialVersionUID = 1;

    static final int BAD_REQUEST = 400;
    static final int UNAUTHORIZED = 401;
    static final int FORBIDDEN = 403;
    static final int NOT_FOUND = 404;
    static final int METHOD_NOT_ALLOWED = 405;
    static final int STATE_CONFLICT = 409;
    static final int TOO_LARGE = 413;
    static final int MEDIA_TYPE = 415;
    static final int CONFLICT = 422;
    static final int TOO_MANY = 429;
    static final int INTERNAL = 500;
    static final int UNAVAILABLE = 503;

    private final int status;
    private final transient Optional<String> field;
    private final transient Optional<Duration> retryAfter;

    private Problem(int status, String detail, Optional<String> field, Optional<Duration> retryAfter) {
        super(detail, null, false, false);
        this.status = status;
        this.field = field;
        this.retryAfter = retryAfter;
    }

    static Problem of(int status, String detail) {
        return new Problem(status, detail, Optional.empty(), Optional.empty());
    }

    /// A field of the body, a parameter or a header cannot be used.
    static Problem field(String name, String detail) {
        return new Problem(BAD_REQUEST, name + ": " + detail, Optional.of(name), Optional.empty());
    }

    /// The state of the ledger forbids the request, unless the client confirms it with a parameter.
    static Problem unconfirmed(String parameter, String detail) {
        return new Problem(STATE_CONFLICT, detail, Optional.of(parameter), Optional.empty());
    }

    /// The same request may succeed later.
    static Problem later(int status, String detail, Duration retryAfter) {
        return new Problem(status, detail, Optional.empty(), Optional.of(retryAfter));
    }

    static Problem noLedger() {
        return later(UNAVAILABLE, "the ledger does not answer", DonationsApi.RETRY_AFTER);
    }

    int status() {
        return status;
    }

    Optional<String> field() {
        return field;
    }

    Optional<Duration> retryAfter() {
        return retryAfter;
    }

    String detail() {
        return String.valueOf(getMessage());
    }
}
