package dev.pando.sql.internal.jdbc;

import dev.pando.core.StateStoreException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Something that needs a database. It is opened at its first use, and again at each use until that succeeds.
/// Thread-safe.
public final class Lazy<T> {

    private final Supplier<T> opener;
    private final AtomicBoolean opening = new AtomicBoolean();
    private volatile Optional<T> opened = Optional.empty();
    private volatile String problem = "it has not answered since this node started";

    public Lazy(Supplier<T> opener) {
        this.opener = opener;
    }

    public static <T> Lazy<T> of(T opened) {
        var lazy = new Lazy<>(() -> opened);
        lazy.opened = Optional.of(opened);
        return lazy;
    }

    /// Opens it if necessary.
    ///
    /// @throws StateStoreException if it cannot be opened now, or another thread is trying that
    public T get() {
        if (opened.isEmpty() && opening.compareAndSet(false, true)) {
            try {
                opened = opened.or(() -> Optional.of(opener.get()));
            } catch (RuntimeException e) {
                problem = String.valueOf(e.getMessage());
            } finally {
                opening.set(false);
            }
        }
        return opened.orElseThrow(() -> new StateStoreException(problem, true, null));
    }

    public Optional<T> ifOpened() {
        return opened;
    }
}
