package dev.pando.sql.internal.entities.jdbc;

/// The stored status of an item, see [ItemTable] and [JobTable].
public enum Status {
    READY(0),
    WAITING(1),
    PARKED(2),
    DEAD(3),
    JOB(4);

    public final int code;

    Status(int code) {
        this.code = code;
    }
}
