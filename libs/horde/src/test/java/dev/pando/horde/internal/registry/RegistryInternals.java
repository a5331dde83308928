package dev.pando.horde.internal.registry;

import dev.pando.core.Cast;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Token;
import dev.pando.core.wire.Payload;
import dev.pando.horde.internal.WorkerIds;
import java.util.List;
import java.util.Optional;

/// What tests of the public types need of the machinery behind them.
public final class RegistryInternals {

    public static Node node(ReplicatedNames names) {
        return names.node;
    }

    /// Has this node's server tell the others what its log is like, as it does from time to time.
    public static void check(ReplicatedNames names) {
        for (int i = 0; i < RegistryState.TICKS_PER_DIGEST; i++) {
            names.node.cast(new Name(names.toString()), new RegistryProtocol.Tick());
        }
        names.status();
    }

    /// Registers a value that callers could not: one that is not serializable, as a conflict policy may return.
    public static void registerUnchecked(ReplicatedNames names, Object key, Pid pid, Object value) {
        names.claim(key, pid, value);
    }

    /// Gives the only name of a registry a value that callers could not.
    public static void updateUnchecked(ReplicatedNames names, Object value) {
        names.update(names.index().all().findFirst().orElseThrow(), value);
    }

    /// One of each message by which a server tells others of the key `x` and the value `m`.
    public static List<Cast> messages(Pid server, Token token) {
        NameChange held = new NameChange.Held(
                new Payload("x"), 1, 1, server.serial(), new Payload("from nowhere"), WorkerIds.NONE);
        MetaTable.Meta meta = new MetaTable.Meta(new Payload("m"), Optional.of(new Payload(1)), token);
        return List.of(
                new RegistryProtocol.Replicate(new LogBatch(server, 0, 1, true, true, List.of(held))),
                new RegistryProtocol.RequestLog(server, 0),
                new RegistryProtocol.Acknowledge(server, 1),
                new RegistryProtocol.Compare(server, 1, 1, 0),
                new RegistryProtocol.ReplicateMetas(server, List.of(meta)));
    }

    /// Returns when a server has handled all that a node has sent it.
    public static void sync(Node from, Name name, Node to) {
        from.call(name.on(to.name()), new RegistryProtocol.Status());
    }

    private RegistryInternals() {}
}
