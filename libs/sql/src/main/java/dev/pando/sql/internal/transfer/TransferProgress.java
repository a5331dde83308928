package dev.pando.sql.internal.transfer;

/// Is called after each row.
@FunctionalInterface
public interface TransferProgress {
    void at(String step, long rows, long total);
}
