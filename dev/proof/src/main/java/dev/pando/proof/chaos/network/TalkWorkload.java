package dev.pando.proof.chaos.network;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.NodeDown;
import dev.pando.cluster.NodeUp;
import dev.pando.core.ChildSpec;
import dev.pando.core.ExitException;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Notice;
import dev.pando.core.Self;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.NodeSettings;
import dev.pando.proof.chaos.testbed.Request;
import dev.pando.proof.chaos.testbed.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Sends messages to all other nodes, calls them, links to their processes and monitors them.
public final class TalkWorkload implements Workload {

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration CALL_LATE = CALL_TIMEOUT.plusSeconds(1);
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final String JUNK = "x".repeat(1 << 10);

    private final TalkLog log = new TalkLog();
    private final Node node;
    private final Cluster cluster;
    private final NodeSettings settings;

    public TalkWorkload(Node node, Cluster cluster, NodeSettings settings) {
        this.node = node;
        this.cluster = cluster;
        this.settings = settings;
    }

    /// Starts what watches, before there is anything to be seen.
    @Override
    public List<ChildSpec> prepare() {
        cluster.monitorNodes(node.start(new Probe(log), Probe.NAME));
        node.start(new Sink(), Sink.NAME);
        for (NodeName peer : settings.others()) {
            boolean silent = settings.bug() == InjectedBug.DROP_SIGNALS;
            cluster.monitorNodes(node.spawn(new Sender(peer, log, silent)));
            cluster.monitorNodes(node.start(new LinkWatcher(peer, log)));
            node.spawn(() -> callOften(peer));
        }
        if (settings.bug() == InjectedBug.DROP_SESSIONS) {
            cluster.monitorNodes(node.spawn(this::dropSessions));
        }
        log.trips().watch();
        return List.of();
    }

    /// The injected bug.
    private void dropSessions() {
        Set<NodeName> lost = new HashSet<>();
        while (true) {
            switch (Self.receive(Notice.class)) {
                case NodeUp up when lost.contains(up.node()) -> cluster.disconnect(up.node());
                case NodeDown down -> lost.add(down.node());
                default -> {}
            }
        }
    }

    private void callOften(NodeName peer) {
        long value = 0;
        while (true) {
            Self.sleep(PAUSE);
            if (cluster.nodes().contains(peer)) {
                value++;
                log.trips().begins(peer.toString(), System.nanoTime());
                boolean answered = isAnswered(peer, value);
                log.trips().ends(peer.toString(), System.nanoTime(), answered);
            }
        }
    }

    private boolean isAnswered(NodeName peer, long value) {
        try {
            long answer = Self.call(Probe.NAME.on(peer), new Probe.Ask(value), CALL_TIMEOUT);
            if (answer != value + 1) {
                log.fault(peer + " answered " + answer + " to " + value);
            }
            return true;
        } catch (ExitException e) {
            return false;
        }
    }

    @Override
    public Object answer(Request request) {
        List<String> failed = new ArrayList<>();
        switch (request.what()) {
            case SNAPSHOT -> {}
            case CALLS -> failed.addAll(callAll());
            case REST -> log.trips().clear();
            case FLOOD -> node.spawn(() -> flood(NodeName.of(request.peer())));
            default -> throw request.unsupported();
        }
        return log.snapshot(node.incarnation(), failed);
    }

    private List<String> callAll() {
        List<String> failed = new ArrayList<>();
        for (NodeName peer : cluster.nodes()) {
            long begun = System.nanoTime();
            try {
                long answer = node.call(Probe.NAME.on(peer), new Probe.Ask(begun), CALL_TIMEOUT);
                if (answer != begun + 1) {
                    failed.add("a call to " + peer + " got a wrong answer");
                }
            } catch (ExitException e) {
                failed.add("a call to " + peer + " failed: " + e.reason());
            }
            if (System.nanoTime() - begun > CALL_LATE.toNanos()) {
                failed.add("a call to " + peer + " ended after its deadline");
            }
        }
        return failed;
    }

    private void flood(NodeName peer) {
        while (cluster.nodes().contains(peer)) {
            Self.cast(Sink.NAME.on(peer), new Sink.Flood(JUNK));
        }
    }
}
