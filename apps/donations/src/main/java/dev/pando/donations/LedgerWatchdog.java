package dev.pando.donations;

import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.GenServer;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.core.Supervisor;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops the workers of a node that is cut off from the ledger, so that other nodes run them, and lets the node have
/// workers again when the ledger answers. Its state is whether they are stopped.
///
/// @param supervisor of the workers' supervisor and this process
/// @param workers the id of the workers' supervisor
record LedgerWatchdog(Name supervisor, String workers) implements GenServer<LedgerWatchdog.Look, Boolean> {

    private static final Logger log = LoggerFactory.getLogger(Ledger.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /// More than a node takes to hand its workers over.
    private static final Duration STOP = Duration.ofMinutes(2);

    record Look() implements Cast {}

    /// Whether a node has a ledger and cannot reach it. A failover does not help with a busy file.
    static boolean isCutOff(Node node) {
        if (!node.resources().has(Ledger.class)) {
            return false;
        }
        Ledger ledger = node.resources().get(Ledger.class);
        return ledger.isCutOff() && !ledger.isHealthyFile();
    }

    ChildSpec childSpec() {
        return ChildSpec.of("donations.ledger-watchdog", this);
    }

    @Override
    public Boolean init() {
        Self.sendAfter(PAUSE, new Look());
        return false;
    }

    @Override
    public Step<Boolean> handle(Look look, Boolean stopped) {
        boolean isCutOff = isCutOff(Self.node());
        if (isCutOff && !stopped) {
            log.warn("{} cannot reach the ledger, and runs no workers of donations until it can", Self.node());
            Self.call(supervisor, new Supervisor.TerminateChild(workers), STOP);
        } else if (!isCutOff
                && Self.call(supervisor, new Supervisor.RestartChild(workers), STOP)
                        instanceof Supervisor.ChildStart.Running) {
            log.info("{} reaches the ledger, and runs workers of donations again", Self.node());
        }
        Self.sendAfter(PAUSE, new Look());
        return Step.noReply(isCutOff);
    }
}
