package dev.pando.entities.testkit.internal;

import dev.pando.cluster.spi.Engine;
import java.util.List;

/// An engine whose view has only its own member.
public final class SingleMemberEngine implements Engine {

    private record Only() implements Member {}

    @Override
    public void join(Listener listener) {
        listener.view(new View(List.of(self())));
    }

    @Override
    public Member self() {
        return new Only();
    }

    @Override
    public void send(Member to, byte[] frame) {}

    @Override
    public void close() {}
}
