package dev.pando.core.internal;

import dev.pando.core.NodeName;
import dev.pando.core.Ref;

/// The slot of a call to a server of another node.
public final class RemoteCall extends ReplySlot {

    public final NodeName there;
    /// The address of the answer.
    public final Ref ref;
    /// Whether the server expects a receipt for the answer.
    public final boolean confirmed;
    /// Whether the request was not sent because the queue to its node was full.
    private boolean crowded;

    public RemoteCall(NodeName there, Ref ref, boolean confirmed) {
        this.there = there;
        this.ref = ref;
        this.confirmed = confirmed;
    }

    public boolean isCrowded() {
        return crowded;
    }

    public void crowded() {
        crowded = true;
    }
}
