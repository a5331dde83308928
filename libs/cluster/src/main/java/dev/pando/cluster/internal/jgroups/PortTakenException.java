package dev.pando.cluster.internal.jgroups;

/// An engine with a directory could not bind one of its ports. The next engine may try another.
public final class PortTakenException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    PortTakenException(String message) {
        super(message);
    }
}
