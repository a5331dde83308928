package dev.pando.compat.refactoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.Entity;
import dev.pando.IncompatibleTypesException;
import dev.pando.MigrationReport;
import dev.pando.Pando;
import dev.pando.compat.refactoring.Change.Safety;
import dev.pando.compat.refactoring.Declaration.Role;
import dev.pando.compat.refactoring.Schema.Migration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// The life of one generated application: builds are deployed, refused, fixed and rolled back while clients call.
///
/// The builds form a tree. Hotfixes branch off any ancestor and are merged, and failed attempts are abandoned.
final class History {

    private static final boolean LOGS_SOURCES = Boolean.getBoolean("pando.sources");

    /// How often the audit lets the platform idle while items are missing.
    private static final int AUDIT_ATTEMPTS = 120;

    private enum Strategy {
        /// All nodes stop before the first new one starts.
        RESTART,
        ROLLING,
        /// One new node runs beside the others for a round.
        CANARY
    }

    private record Backup(Build build, List<Runnable> restores) {}

    private final long seed;
    private final Platform platform;
    private final Dice dice;
    private final Refactorings refactorings;
    private final Fleet fleet;
    private final Oracle oracle;
    private final Backlog backlog;
    private final Clients clients;
    private final List<String> log = new ArrayList<>();
    private int builds;
    private int deployed;

    private Optional<Backup> backup = Optional.empty();

    History(long seed, Platform platform) {
        this.seed = seed;
        this.platform = platform;
        this.dice = new Dice(seed);
        this.refactorings = new Refactorings(dice.split());
        // The starts of nodes take nearly half of the time.
        this.fleet = new Fleet(platform, dice.oneIn(4) ? 2 : 1, !dice.oneIn(6));
        this.oracle = new Oracle(!fleet.canDrain());
        this.backlog = new Backlog(platform.roundTime());
        this.clients = new Clients(fleet, oracle, dice.split());
    }

    /// @throws AssertionError with the seed and the steps so far
    void run(int deploys) {
        try {
            log.add("connections: " + platform.hasConnections() + ", drain: " + fleet.canDrain());
            release(new Change("the first build", refactorings.first(), Safety.SAFE));
            fleet.rollTo(fleet.newest(), () -> {});
            clients.changeAll();
            while (deployed < deploys) {
                if (backup.filter(last -> fleet.ancestors().contains(last.build()))
                        .isEmpty()) {
                    backUp();
                }
                deploy(maybeMigrate()
                        .orElseGet(() -> refactorings.next(fleet.newest().schema())));
                switch (dice.between(1, 14)) {
                    case 1, 2 -> deployHotfix(dice.pick(fleet.ancestors()));
                    case 3 -> failRepeatedly();
                    case 4, 5 ->
                        backup.filter(last -> fleet.ancestors().contains(last.build()))
                                .ifPresent(this::restore);
                    case 6, 7, 8 -> runSecondProgram();
                    default -> {}
                }
                if (dice.oneIn(5)) {
                    log.add("  wake all entities");
                    clients.changeAll();
                }
                backlog.nextRound();
                platform.idle();
            }
            audit();
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(
                    "%s\n\nReplay with -Dpando.seed=%d. The history:\n%s\nrunning: %s"
                            .formatted(
                                    e.getMessage(),
                                    seed,
                                    String.join("\n", log),
                                    fleet.running().stream()
                                            .map(Fleet.Instance::build)
                                            .toList()),
                    e);
        }
    }

    private void deploy(Change change) {
        deployed++;
        Build former =
                fleet.running().stream().map(Fleet.Instance::build).findFirst().orElse(fleet.newest());
        Schema released = fleet.newest().schema();

        Strategy strategy = fleet.running().isEmpty() ? Strategy.RESTART : dice.pick(List.of(Strategy.values()));
        log.add(strategy + " from " + former);
        if (strategy == Strategy.RESTART) {
            fleet.stopAll();
        }
        if (!release(change)) {
            rollTo("stay with", former);
            return;
        }
        clients.burst();
        MemberRefactorings.restoreForMigration(released, fleet.newest().schema())
                .ifPresent(fix -> {
                    clients.changeAll();
                    platform.idle();
                    release(fix);
                });
        // After a breaking change, the former build would write what no later one can read.
        boolean rollsBack = dice.oneIn(3) && fleet.safetySince(former) != Safety.BREAKING;
        if (strategy == Strategy.CANARY) {
            platform.idle();
            clients.burst();
            requireMigrateToRefuse(former);
        }
        if (strategy != Strategy.CANARY || !rollsBack) {
            rollTo("roll out", fleet.newest());
        }
        if (rollsBack) {
            rollTo("roll back to", former);
            platform.idle();
            switch (dice.between(1, 3)) {
                case 1 -> rollTo("roll forward to", fleet.newest());
                case 2 -> deployHotfix(fleet.ancestors().contains(former) ? former : fleet.newest());
                default -> log.add("  wait for the next build");
            }
        }
    }

    /// The values of the later builds must survive a build that has never known their types.
    private void deployHotfix(Build ancestor) {
        Branches.Hotfix hotfix =
                refactorings.branches().hotfix(ancestor.schema(), fleet.newest().schema());
        Build former = fleet.running().getFirst().build();
        log.add("branch off " + ancestor);
        oracle.expect(hotfix.merge().schema());
        if (dice.oneIn(2)) {
            fleet.stopAll();
        }
        rollTo("roll out", startBranch(hotfix.branch(), _ -> {}).orElse(former));
        backlog.nextRound();
        platform.idle();
        deploy(hotfix.merge());
    }

    private Optional<Build> startBranch(Change change, Consumer<String> checkRefusal) {
        Build branch = compile(change);
        Optional<String> refusal = refusalOf(() -> fleet.start(branch));
        if (refusal.isEmpty()) {
            refactorings.noteStarted(branch.schema());
            return Optional.of(branch);
        }
        if (change.safety() != Safety.BREAKING) {
            throw new AssertionError("a hotfix that rolls other kinds back was refused");
        }
        checkRefusal.accept(refusal.get());
        return Branches.addMissingField(change, fleet.newest().schema(), refusal.get())
                .flatMap(advised -> startBranch(advised.change(), advised::requireSolvedIn));
    }

    /// Each attempt stores values, and is then rolled back.
    private void failRepeatedly() {
        deployed++;
        Build base = fleet.newest();
        Function<Schema, Change> attempts = refactorings.branches().attempts(base.schema());
        log.add("failed deploys from " + base);
        rollTo("begin with", base);
        for (int left = dice.between(2, 3);
                left > 0 && release(attempts.apply(fleet.newest().schema()));
                left--) {
            rollTo("roll out", fleet.newest());
            rollTo("roll back to", base);
        }
    }

    private void backUp() {
        backup = platform.backUp()
                .map(database -> new Backup(fleet.newest(), List.of(database, oracle.backUp(), clients.backUp())));
    }

    /// Today's build must start on a log that lacks the builds in between.
    private void restore(Backup last) {
        log.add("restore the backup of " + last.build());
        fleet.stopAll();
        last.restores().forEach(Runnable::run);
        Optional<String> refusal = refusalOf(() -> fleet.start(fleet.newest()));
        if (refusal.isEmpty()) {
            fleet.forgetBuildsAfter(last.build());
        } else {
            // Only the missing builds show the order of two migrations of a field that the backup lacks.
            assertThat(refusal.get()).contains("do not show which migration", "repeat the deploys");
            fleet.ancestors().stream()
                    .dropWhile(build -> !build.equals(last.build()))
                    .forEach(build -> {
                        fleet.start(build);
                        fleet.stopAll();
                    });
        }
        rollTo("start", fleet.newest());
    }

    /// A program with only the first kind, perhaps of an older build, enters the log between two builds of the service.
    private void runSecondProgram() {
        Build build = dice.pick(fleet.ancestors());
        log.add("a second program runs the first kind of " + build);
        Platform.Node program =
                platform.start(build.builder(build.schema().kinds().subList(0, 1)));
        platform.idle();
        if (dice.oneIn(2) && fleet.runsOnly(fleet.newest())) {
            // The service is not running when the program ends, so the program stays the last in the log.
            fleet.stopAll();
            program.stop();
            deploy(refactorings.next(fleet.newest().schema()));
        } else {
            program.stop();
        }
    }

    private void rollTo(String step, Build build) {
        log.add("  " + step + " " + build);
        oracle.started(build);
        fleet.rollTo(build, clients::burst);
    }

    /// Starts a node with the change, if need be with the remedy that Pando suggests.
    ///
    /// @return false if the change is refused and has no remedy
    private boolean release(Change change) {
        oracle.expect(change.schema());
        Optional<String> refusal = refusalOf(() -> fleet.release(compile(change), change.safety()));
        if (refusal.isEmpty()) {
            refactorings.noteStarted(change.schema());
            return true;
        }
        if (change.safety() != Safety.BREAKING) {
            throw new AssertionError("a build that keeps all data was refused");
        }
        oracle.expect(fleet.newest().schema());
        return change.remedy()
                .map(remedy -> release(remedy.follow(refusal.get())))
                .orElse(false);
    }

    private Build compile(Change change) {
        Schema schema = change.schema();
        builds++;
        log.add("  build " + builds + " (" + change.safety() + "): " + change.description());
        if (LOGS_SOURCES) {
            schema.kinds()
                    .forEach(kind -> log.add(new Sources(schema).file(kind).indent(8)));
        }
        return new Build(builds, schema, build -> new Handlers(build, oracle, backlog, seed));
    }

    private Optional<String> refusalOf(Runnable start) {
        try {
            start.run();
            return Optional.empty();
        } catch (IncompatibleTypesException e) {
            log.add(("refused: " + e.getMessage()).indent(4).stripTrailing());
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /// Sometimes runs `pando.migrate`, which may be interrupted, and returns the deletion of the migrations.
    private Optional<Change> maybeMigrate() {
        Build build = fleet.newest();
        Declaration kind = dice.pick(build.schema().kinds());
        List<Migration> migrations = build.schema().migrationsOf(kind.id());
        if (!fleet.runsOnly(build) || !dice.oneIn(migrations.isEmpty() ? 12 : 3)) {
            return Optional.empty();
        }
        if (dice.oneIn(2)) {
            Duration after = Duration.ofMillis(dice.between(1, 40));
            log.add("migrate " + kind.name().simple() + ", interrupted after " + after.toMillis() + " ms");
            fleet.abort(pando -> migrate(pando, build, kind), after);
            clients.burst();
            if (dice.oneIn(2)) {
                return delete(migrations, Safety.BREAKING);
            }
        }
        log.add("migrate " + kind.name().simple());
        MigrationReport report = fleet.running().getLast().node().call(pando -> migrate(pando, build, kind));
        log.add("  " + report);
        // The migration of a state is obsolete whatever the report says. A stored answer may still need its own.
        List<Migration> obsolete = migrations.stream()
                .filter(migration -> build.schema().get(migration.root()).role() == Role.STATE
                        || report.obsoleteMigrations().stream()
                                .anyMatch(name -> name.contains(Sources.formerName(migration))))
                .toList();
        return delete(obsolete, Safety.SAFE);
    }

    private Optional<Change> delete(List<Migration> migrations, Safety safety) {
        return migrations.isEmpty()
                ? Optional.empty()
                : Optional.of(TypeRefactorings.deleteMigrations(fleet.newest().schema(), migrations, safety));
    }

    private void requireMigrateToRefuse(Build former) {
        Fleet.Instance canary = fleet.running().getLast();
        Declaration kind = canary.build().schema().kinds().getFirst();
        if (!canary.build().schema().migrationsOf(kind.id()).stream().allMatch(former.schema()::has)) {
            assertThatThrownBy(
                            () -> canary.node().call(pando -> migrate(pando, canary.build(), kind)),
                            "migrate beside %s",
                            former)
                    .isInstanceOf(IllegalStateException.class);
        }
    }

    @SuppressWarnings("unchecked") // the generated types are known only at run time
    private static MigrationReport migrate(Pando pando, Build build, Declaration kind) {
        return pando.migrate((Class<? extends Entity<?, ?>>) build.classOf(kind));
    }

    /// On the newest build, each entity must work and each item must arrive.
    private void audit() {
        rollTo("audit", fleet.newest());
        backlog.releaseAll();
        List<String> missing = oracle.missingItems(clients.peekAll());
        for (int i = 0; i < AUDIT_ATTEMPTS && !missing.isEmpty(); i++) {
            platform.idle();
            missing = oracle.missingItems(clients.peekAll());
        }
        if (!missing.isEmpty()) {
            throw new AssertionError("these items never arrived: " + missing + "\n" + clients.inspectAll());
        }
        clients.changeAll();
        // New nodes have no caches, so they show what the database has.
        fleet.stopAll();
        fleet.start(fleet.newest());
        clients.peekAll();
        oracle.requireNoViolations();
    }
}
