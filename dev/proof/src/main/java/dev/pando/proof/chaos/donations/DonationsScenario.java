package dev.pando.proof.chaos.donations;

import dev.pando.proof.chaos.donations.Books.Finding;
import dev.pando.proof.chaos.donations.Books.Row;
import dev.pando.proof.chaos.donations.DonationsReport.Cycle;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.Testbed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Has clients send donations to a cluster, lets one fault happen after the other until all are answered, and then
/// compares the clients' books with the ledger.
final class DonationsScenario implements AutoCloseable {

    /// How long all goes well before a fault.
    private static final Duration CALM = Duration.ofSeconds(1);
    /// How long the clients may take to finish without a fault; each gives up after two minutes.
    private static final Duration END = Duration.ofMinutes(5);
    /// A database that is planted to be lazy writes down what it has committed after so long.
    private static final int LAZY_MILLIS = 3_000;
    /// Of so many wrong donations all requests are told.
    private static final int TOLD = 5;

    private final Setting setting;
    private final DonationsPlan plan;
    private final Site site;
    private final Clients clients;
    private final DonationsFaults faults;

    /// What is asked for.
    ///
    /// @param perSecond how many donations are sent in a second, at most
    /// @param quorum whether a node needs a majority of all nodes to take donations
    record Setting(
            long seed,
            int count,
            int perSecond,
            int nodes,
            boolean quorum,
            List<DonationsFault> kinds,
            InjectedBug plant,
            String logLevel,
            Consumer<String> progress) {}

    DonationsScenario(Setting setting) throws IOException {
        this.setting = setting;
        this.plan = new DonationsPlan(setting.seed(), setting.kinds(), setting.nodes());
        this.site = new Site(
                setting.nodes(),
                setting.quorum(),
                setting.plant() == InjectedBug.COMMIT_LATE ? LAZY_MILLIS : 0,
                setting.logLevel());
        this.clients =
                new Clients(new Books(setting.count(), setting.nodes(), number -> Gift.of(setting.seed(), number)));
        this.faults = new DonationsFaults(site, clients);
    }

    /// Sends all donations. Ends early when a program ends by itself, or a node takes no donations any more.
    ///
    /// @throws IllegalStateException when the service does not work to begin with
    DonationsReport run() throws IOException, InterruptedException {
        site.open();
        long begun = System.nanoTime();
        site.startClients(setting.seed(), setting.count(), setting.perSecond(), setting.plant(), clients::hear);
        faults.awaitWork(site.nodes(), begun).ifPresent(why -> {
            throw new IllegalStateException(why + ", though nothing happens to them");
        });
        say(setting.nodes() + " nodes take donations");
        List<Cycle> cycles = new ArrayList<>();
        boolean works = true;
        while (works && !clients.read(Books::isSettled)) {
            Cycle cycle = cycle(plan.next());
            cycles.add(cycle);
            cycle.faults().forEach(fault -> say("  " + fault));
            works = cycle.again().isPresent();
        }
        List<String> last = new ArrayList<>();
        if (works && !site.program(site.clients()).awaitEnd(END)) {
            last.add("the clients do not come to an end within " + END.toMinutes() + " minutes");
        }
        double seconds = seconds(begun);
        for (int node : site.nodes()) {
            if (works && !site.program(node).stop()) {
                last.add("node" + node + " does not stop in order");
            }
        }
        List<Row> rows = site.rows();
        // Of a run that has ended early it is no wonder that not all is answered.
        boolean whole = works;
        List<Finding> findings = clients.read(books -> books.compare(rows)).stream()
                .filter(finding -> whole || finding.wrong() != Books.Wrong.UNSETTLED)
                .toList();
        tell(findings, begun);
        return clients.read(books -> DonationsReport.of(setting, cycles, books, rows.size(), findings, last, seconds));
    }

    private DonationsReport.Cycle cycle(DonationsPlan.Cycle cycle) throws InterruptedException {
        Thread.sleep(CALM);
        say("fault %d: %s, after %,d of %,d donations"
                .formatted(cycle.number(), cycle.what(), clients.read(Books::settled), setting.count()));
        long begun = System.nanoTime();
        List<String> wrong = disturb(cycle);
        long healed = System.nanoTime();
        Optional<String> idle = faults.awaitWork(site.nodes(), healed);
        long ended = System.nanoTime();
        idle.ifPresent(wrong::add);
        wrong.addAll(site.failures());
        return new Cycle(
                cycle.number(),
                cycle.fault().id(),
                cycle.what(),
                (healed - begun) / Testbed.MILLI,
                idle.isEmpty() ? Optional.of((ended - healed) / Testbed.MILLI) : Optional.empty(),
                clients.read(books -> books.tally(begun, ended)),
                wrong);
    }

    /// What was found until then is not to be lost with a program that does not start again.
    private List<String> disturb(DonationsPlan.Cycle cycle) throws InterruptedException {
        try {
            return new ArrayList<>(faults.by(cycle));
        } catch (Program.FailedException e) {
            return new ArrayList<>(List.of(String.valueOf(e.getMessage())));
        }
    }

    private static double seconds(long begun) {
        return (System.nanoTime() - begun) / (Testbed.MILLI * 1_000);
    }

    private void tell(List<Finding> findings, long begun) {
        findings.stream()
                .map(Finding::donation)
                .filter(donation -> donation > 0)
                .distinct()
                .limit(TOLD)
                .forEach(donation -> {
                    say("all that was asked of donation " + donation + ":");
                    clients.read(books -> books.story(donation, begun)).forEach(line -> say("  " + line));
                });
    }

    private void say(String what) {
        setting.progress().accept(what);
    }

    @Override
    public void close() {
        site.close();
    }
}
