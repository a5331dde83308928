package dev.pando.core;

import org.jspecify.annotations.Nullable;

/// A [StateStore] could not do its work.
public final class StateStoreException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean temporary;

    /// @param temporary whether the same change may succeed later, or may have been stored already. Otherwise the
    ///     refusal is permanent
    public StateStoreException(String message, boolean temporary, @Nullable Throwable cause) {
        super(message, cause);
        this.temporary = temporary;
    }

    public boolean isTemporary() {
        return temporary;
    }
}
