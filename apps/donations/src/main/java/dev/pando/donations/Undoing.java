package dev.pando.donations;

/// The result of [Ledger#undoImport].
public sealed interface Undoing {

    /// The import is undone, by this call or by an earlier one.
    record Undone(ImportRecord trace) implements Undoing {}

    /// The ledger has no import of this number.
    record NoImport() implements Undoing {}

    /// The undo has stopped because donations of the import have refunds from elsewhere. Nothing was removed,
    /// unless a refund came during the undo.
    ///
    /// @param refunds how many there are
    record Refunded(long refunds) implements Undoing {}
}
