package dev.pando.entities.internal.upgrade;

import dev.pando.IncompatibleTypesException;
import dev.pando.core.internal.manifest.AddressChanges;
import dev.pando.core.internal.manifest.Change;
import dev.pando.core.internal.manifest.Manifest;
import dev.pando.core.internal.manifest.Section;
import dev.pando.entities.internal.base.Environment;
import dev.pando.entities.internal.base.Times;
import dev.pando.entities.internal.manifest.BuildLog.Build;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.Leaseholder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedSet;

/// Decides whether a build may start on one database. It reads rows only for a breaking change or a new migration.
record TypeCheck(Environment environment, EntityStore store, BuildView view) {

    /// @return warnings
    /// @throws IncompatibleTypesException if a row or a running node is affected
    List<String> run() {
        Optional<Build> previous = view.stored.last();
        if (previous.isEmpty()) {
            return List.of();
        }
        if (view.stored.build(view.own.hash()).isPresent()) {
            // A restart or an emergency rollback must start.
            return prefixed(
                    "this build cannot read all that the one before it may have stored, and leaves that unchanged: ",
                    view.log.oneWayChanges(view.own, previous.get()));
        }
        List<String> warnings = checkVanishedKinds();
        List<Change> unverified = view.log.unverifiedChanges(view.own);
        // A writer that stops during the scan may have stored a row behind it, so the nodes come first.
        List<String> running = affectedNodes();
        if (!running.isEmpty() && environment.sleep(Times.LEASE_NOTICE)) {
            running = affectedNodes();
        }
        refuse(new RowScan(environment, store, view, unverified).firstFindings());
        refuse(affectedAnswers(unverified));
        refuse(running.isEmpty() && !unverified.isEmpty() ? affectedNodes() : running);
        warnings.addAll(prefixed(
                "this deploy is one-way, because a rollback would be this change: ",
                view.log.oneWayChanges(previous.get(), view.own)));
        return List.copyOf(warnings);
    }

    /// Answers are not scanned: they expire, and the reader refuses one that it cannot convert. But it cannot notice
    /// a reused name, so that is refused whatever is stored.
    private static List<String> affectedAnswers(List<Change> changes) {
        return changes.stream()
                .filter(Change::revivesFieldOfAnswer)
                .map(change -> change.describe(
                        "Stored answers may " + change.evidence().predicate()))
                .distinct()
                .toList();
    }

    private List<String> affectedNodes() {
        SequencedMap<String, String> findings = new LinkedHashMap<>();
        for (Leaseholder member : store.membership().members()) {
            String node = member.holder().node();
            member
                    .build()
                    .flatMap(view.log::build)
                    .filter(_ -> !node.equals(environment.node().name().toString()))
                    .stream()
                    .flatMap(writer -> view.log.changes(writer, view.own).stream())
                    .filter(Change::breaksRunningWriter)
                    .forEach(change -> findings.putIfAbsent(
                            change.problem(), change.describe("The running node " + node + " uses the former type")));
        }
        return List.copyOf(findings.values());
    }

    /// Refuses a renamed kind. One that only vanishes may run on other nodes, or belong to another program.
    ///
    /// @return a warning for each that may have been renamed and changed at once
    private List<String> checkVanishedKinds() {
        Manifest own = view.own.manifest();
        List<String> findings = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        SortedSet<String> stored = store.admin().kinds();
        for (String kind : stored) {
            if (own.section(kind).isEmpty() && !own.retires(kind)) {
                view.log
                        .before(view.own.first(), kind)
                        .filter(this::isPredecessor)
                        .map(Build::manifest)
                        .ifPresent(before -> {
                            Section vanished = before.section(kind).orElseThrow();
                            List<String> empty = AddressChanges.added(before, own).stream()
                                    .filter(added -> !stored.contains(added))
                                    .toList();
                            List<String> successors = AddressChanges.successors(vanished, before, own).stream()
                                    .filter(empty::contains)
                                    .toList();
                            String rows = "The database has entities of the kind " + kind;
                            if (!successors.isEmpty()) {
                                findings.add(AddressChanges.ofKind(vanished, successors)
                                        .describe(rows + ", which would start empty"));
                            } else if (!empty.isEmpty()) {
                                warnings.add(AddressChanges.ofKind(vanished, empty)
                                        .describe(rows + ", which is right only if other nodes run it"));
                            }
                        });
            }
        }
        refuse(findings);
        return warnings;
    }

    /// Whether this build was rolled back, all builds since belong to other programs, or it still runs.
    private boolean isPredecessor(Build build) {
        return view.stored.builds().stream()
                        .anyMatch(other -> other.first() < build.first() && other.last() > build.last())
                || view.stored.builds().stream()
                        .filter(other -> other.last() > build.last())
                        .allMatch(other -> Collections.disjoint(
                                other.manifest().sections().keySet(),
                                build.manifest().sections().keySet()))
                || store.membership().members().stream()
                        .anyMatch(member -> member.build().equals(Optional.of(build.hash())));
    }

    private static List<String> prefixed(String prefix, List<String> problems) {
        return problems.stream().map(problem -> prefix + problem).toList();
    }

    private void refuse(List<String> findings) {
        if (!findings.isEmpty()) {
            throw new IncompatibleTypesException(view.own.manifest().withClassNames(String.join("\n", findings)));
        }
    }
}
