package dev.pando.proof.chaos.scale;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.Groups;
import dev.pando.core.ChildSpec;
import dev.pando.core.Exit;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Registration;
import dev.pando.core.RegistryEntry;
import dev.pando.core.Self;
import dev.pando.horde.HordeRegistry;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.NodeSettings;
import dev.pando.proof.chaos.testbed.Request;
import dev.pando.proof.chaos.testbed.Sample.Sum;
import dev.pando.proof.chaos.testbed.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Holds entries: each is a process with a name in a [HordeRegistry], which is a member of a process group.
public final class EntriesWorkload implements Workload {

    private static final int GROUPS = 100;
    private static final int BUG_EVERY = 10;

    private final Node node;
    private final Cluster cluster;
    private final HordeRegistry names;
    private final Groups groups;
    private final InjectedBug bug;
    private final Map<String, Pid> holders = new ConcurrentHashMap<>();

    /// @param held the keys of the node's own living processes
    /// @param joined the groups of these processes
    /// @param found the keys that the node finds in the whole cluster
    /// @param members the group members that it finds
    record Counted(Sum held, Sum joined, Sum found, Sum members) {}

    public EntriesWorkload(Node node, Cluster cluster, NodeSettings settings) {
        this.node = node;
        this.cluster = cluster;
        this.names = HordeRegistry.of(cluster, "scale");
        this.groups = Groups.of(cluster, "scale");
        this.bug = settings.bug();
    }

    @Override
    public List<ChildSpec> prepare() {
        return List.of(names.childSpec(), groups.childSpec());
    }

    @Override
    public Object answer(Request ask) {
        if (ask.what() == Request.What.COORDINATOR) {
            return cluster.coordinator().map(NodeName::toString).orElse("");
        }
        if (ask.what() == Request.What.START) {
            // All at the same time, as processes that register themselves when they start.
            try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
                ask.ids().forEach(key -> callers.execute(() -> hold(key)));
            }
        } else if (ask.what() != Request.What.SNAPSHOT) {
            throw ask.unsupported();
        }
        return look();
    }

    private void hold(String key) {
        Pid holder = node.spawn(this::live);
        try {
            if (register(key, holder)) {
                groups.join(group(key), holder);
                holders.put(key, holder);
                return;
            }
        } catch (ExitException e) {
            // It is missed, or found though it should not be.
        }
        node.exit(holder, ExitReason.killed());
    }

    /// Retries after a timeout, as happens on a crowded machine. The call that timed out may have got the name.
    private boolean register(String key, Pid holder) {
        while (true) {
            try {
                return names.register(key, holder, 0) instanceof Registration.Registered
                        || names.lookup(key).equals(Optional.of(holder));
            } catch (ExitException e) {
                if (!(e.reason() instanceof ExitReason.Timeout)) {
                    throw e;
                }
            }
        }
    }

    private static String group(String key) {
        return "group-" + Math.floorMod(key.hashCode(), GROUPS);
    }

    /// The process does not trap exits, so it ends when it loses the name.
    private void live() {
        while (true) {
            Self.receive(Exit.class);
        }
    }

    private Counted look() {
        Sum held = Sum.NONE;
        Sum joined = Sum.NONE;
        int index = 0;
        for (Map.Entry<String, Pid> entry : holders.entrySet()) {
            boolean forgotten = bug == InjectedBug.FORGET_GRANT && index++ % BUG_EVERY == 0;
            if (!forgotten && node.isAlive(entry.getValue())) {
                held = held.plus(entry.getKey(), entry.getValue());
                joined = joined.plus(group(entry.getKey()), entry.getValue());
            }
        }
        Sum found = Sum.NONE;
        for (RegistryEntry entry : names.select(_ -> true)) {
            found = found.plus((String) entry.key(), entry.pid());
        }
        Sum members = Sum.NONE;
        for (Object group : groups.groups()) {
            for (Pid member : groups.members(group)) {
                members = members.plus((String) group, member);
            }
        }
        return new Counted(held, joined, found, members);
    }
}
