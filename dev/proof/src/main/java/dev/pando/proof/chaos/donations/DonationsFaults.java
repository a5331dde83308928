package dev.pando.proof.chaos.donations;

import dev.pando.proof.chaos.donations.DonationsPlan.Cycle;
import dev.pando.proof.chaos.testbed.PlannedFault.Way;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Carries faults out, each to its end, when all programs run again and reach each other.
final class DonationsFaults {

    /// How long a node that was started again may take until it takes donations.
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);

    private final Site site;
    private final Books books;
    private final SplitFaults splits;

    DonationsFaults(Site site, Books books, SplitFaults splits) {
        this.splits = splits;
        this.site = site;
        this.books = books;
    }

    /// Lets a fault happen.
    ///
    /// @return what went wrong
    List<String> by(Cycle cycle) throws IOException, InterruptedException {
        int victim = cycle.victim();
        return switch (cycle.fault()) {
            case KILL -> kill(victim, cycle.down());
            case KILL_LEDGER -> killLedger(cycle.down());
            case STOP -> stop(victim, cycle.down());
            case STOP_LEDGER -> stopLedger(cycle.down());
            case ROLL -> roll();
            case CUT ->
                cut(victim, site.nodes().stream().filter(node -> node != victim).toList(), cycle.cut());
            case CUT_LEDGER -> cut(victim, List.of(site.database()), cycle.cut());
            case CUT_CLIENTS -> cut(victim, List.of(site.clients()), cycle.cut());
            case SPLIT, SPLIT_REFUSED -> splits.split(cycle, site.nodes());
            case ISOLATE, ISOLATE_REFUSED -> splits.split(cycle, List.of(victim));
            case KILL_REPLAY -> splits.killInReplay(cycle);
        };
    }

    private List<String> kill(int number, Duration down) throws InterruptedException {
        site.program(number).close();
        Thread.sleep(down);
        site.start(number);
        return List.of();
    }

    private List<String> stop(int number, Duration down) throws InterruptedException {
        boolean stopped = site.program(number).stop();
        Thread.sleep(down);
        site.start(number);
        return stopped ? List.of() : List.of("node" + number + " does not shut down gracefully");
    }

    private List<String> killLedger(Duration down) throws IOException, InterruptedException {
        site.ledger().kill();
        Thread.sleep(down);
        site.ledger().start();
        return List.of();
    }

    private List<String> stopLedger(Duration down) throws IOException, InterruptedException {
        boolean stopped = site.ledger().stop();
        Thread.sleep(down);
        site.ledger().start();
        return stopped ? List.of() : List.of("the database does not shut down gracefully");
    }

    private List<String> roll() throws InterruptedException {
        List<String> faults = new ArrayList<>();
        for (int node : site.nodes()) {
            faults.addAll(stop(node, Duration.ZERO));
            awaitWork(List.of(node), System.nanoTime()).ifPresent(faults::add);
        }
        return faults;
    }

    private List<String> cut(int one, List<Integer> others, Duration time) throws InterruptedException {
        List<Way> ways = Way.between(List.of(one), others);
        site.network().cut(ways);
        Thread.sleep(time);
        site.network().heal(ways);
        return List.of();
    }

    /// Waits until each of these nodes has taken a donation that was sent since a moment, or no more are sent.
    ///
    /// @return what is wrong if they do not
    Optional<String> awaitWork(List<Integer> nodes, long since) throws InterruptedException {
        List<Integer> idle = books.awaitTaken(nodes, since, RECOVERY_TIMEOUT);
        return idle.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the nodes " + idle + " accept no donation within " + RECOVERY_TIMEOUT.toSeconds() + " s");
    }
}
