package dev.pando.horde.internal.supervisor.protocol;

import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.Pid;
import dev.pando.core.Token;
import dev.pando.core.wire.Payload;
import dev.pando.horde.ChildState;
import java.util.List;
import java.util.Optional;

/// What a server has said of a child some time ago, to be said again.
public final class StaleUpdate {

    /// The child was starting at its server's node.
    public static Cast ofStart(Pid server, ChildSpec spec, Token claim, Pid process) {
        Entry starting = new Entry(
                new Payload(spec.id()),
                new Claim(claim, 0),
                claim.stamp(),
                spec,
                ChildState.STARTING,
                Optional.of(process));
        return new SupervisorProtocol.Synced(new Sync.News(server, List.of(starting), List.of()));
    }

    private StaleUpdate() {}
}
