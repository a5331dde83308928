package dev.pando.entities.internal.manifest;

import dev.pando.core.internal.manifest.Change;
import dev.pando.core.internal.manifest.Comparison;
import dev.pando.core.internal.manifest.Manifest;
import dev.pando.core.internal.manifest.ManifestText;
import dev.pando.core.internal.manifest.Renames;
import dev.pando.core.internal.manifest.Section;
import dev.pando.sql.internal.entities.Deployment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The builds that have run on one database, in their order. Immutable, apart from the comparisons that it remembers.
public final class BuildLog {

    private static final Logger log = LoggerFactory.getLogger(BuildLog.class);

    /// A build with the numbers of its first and its last [Deployment].
    public record Build(String hash, Manifest manifest, int first, int last) {}

    private record Pair(String writer, String reader) {}

    private final List<String> hashes;
    private final SequencedMap<String, Build> builds;
    private final Map<String, Renames> renames = new ConcurrentHashMap<>();
    private final Map<Pair, List<Change>> changes = new ConcurrentHashMap<>();

    public BuildLog() {
        this(List.of(), new LinkedHashMap<>());
    }

    private BuildLog(List<String> hashes, SequencedMap<String, Build> builds) {
        this.hashes = hashes;
        this.builds = builds;
    }

    /// Adds the entries that continue this log.
    public BuildLog with(List<Deployment> entries) {
        var next = new BuildLog(new ArrayList<>(hashes), new LinkedHashMap<>(builds));
        for (Deployment entry : entries) {
            if (entry.number() == next.size() + 1) {
                Build known = next.builds.get(entry.build());
                Manifest manifest = known == null ? next.parse(entry) : known.manifest();
                next.builds.put(
                        entry.build(),
                        new Build(
                                entry.build(),
                                manifest,
                                known == null ? entry.number() : known.first(),
                                entry.number()));
                next.hashes.add(entry.build());
            }
        }
        return next;
    }

    /// Most deploys change one kind, so the others share their sections with the build before.
    private Manifest parse(Deployment entry) {
        try {
            Manifest manifest = ManifestText.read(entry.manifest().orElse(""));
            last().ifPresent(before -> manifest.sections()
                    .replaceAll((kind, section) -> before.manifest()
                            .section(kind)
                            .filter(section::equals)
                            .orElse(section)));
            return manifest;
        } catch (IllegalArgumentException e) {
            log.warn(
                    "the types of build {} are not compared, because this release cannot read its manifest: {}",
                    entry.build(),
                    e.getMessage());
            return Manifest.EMPTY;
        }
    }

    /// The entry with which a build would continue this log.
    public Deployment entryOf(Manifest manifest) {
        String hash = manifest.hash();
        return new Deployment(
                size() + 1,
                hash,
                builds.containsKey(hash) ? Optional.empty() : Optional.of(ManifestText.write(manifest)));
    }

    public BuildLog followedBy(Manifest manifest) {
        return with(List.of(entryOf(manifest)));
    }

    public int size() {
        return hashes.size();
    }

    /// In the order of their first deploys.
    public SequencedCollection<Build> builds() {
        return builds.sequencedValues();
    }

    public Optional<Build> build(String hash) {
        return Optional.ofNullable(builds.get(hash));
    }

    public Optional<Build> last() {
        return hashes.isEmpty() ? Optional.empty() : build(hashes.getLast());
    }

    /// The last build with a kind that has run before an entry.
    public Optional<Build> before(int number, String kind) {
        return hashes.subList(0, number - 1).reversed().stream()
                .flatMap(hash -> build(hash).stream())
                .filter(build -> build.manifest().sections().containsKey(kind))
                .findFirst();
    }

    /// How a reader takes the values of a writer, in the kinds that both have.
    public List<Change> changes(Build writer, Build reader) {
        return changes.computeIfAbsent(
                new Pair(writer.hash(), reader.hash()),
                _ -> writer.manifest().sections().values().stream()
                        .flatMap(section -> compare(section, writer, reader).stream())
                        .toList());
    }

    private List<Change> compare(Section written, Build writer, Build reader) {
        String kind = written.name();
        Optional<Section> parent =
                before(writer.first(), kind).flatMap(build -> build.manifest().section(kind));
        return Comparison.of(written, parent, reader.manifest(), renames.computeIfAbsent(kind, this::renamesOf));
    }

    /// A rollback undoes several deploys at once, so only the first deploy of a build shows what belongs together.
    private Renames renamesOf(String kind) {
        var found = new Renames();
        for (Build build : builds()) {
            Optional<Build> parent = before(build.first(), kind);
            Section after = build.manifest().sections().get(kind);
            if (parent.isPresent() && after != null) {
                Section former = parent.get().manifest().section(kind).orElseThrow();
                found.addDeploy(former, after);
                builds().stream()
                        .filter(other -> other.first() > parent.get().first() && other.first() < build.first())
                        .flatMap(rolledBack -> rolledBack.manifest().section(kind).stream())
                        .forEach(rolledBack -> found.addSecondAttempt(former, rolledBack, after));
            }
        }
        return found;
    }

    /// Whether a reader has removed a field that it skips. Otherwise the field belongs to a later build, or to one that
    /// was rolled back, and may come again.
    public boolean hasRemoved(Change skipped, Build writer, Build reader) {
        String kind = skipped.scope().kind();
        return writer.first() < reader.first()
                && Stream.iterate(
                                before(reader.first(), kind),
                                Optional::isPresent,
                                child -> before(child.orElseThrow().first(), kind))
                        .flatMap(Optional::stream)
                        .anyMatch(ancestor -> changes(ancestor, reader).stream()
                                .anyMatch(other -> other.evidence().equals(skipped.evidence())));
    }

    /// The changes for which the start of a new build must read rows. It leaves out those that its predecessor has
    /// too: that one has found no affected row, unless the writer has run again since. And a hotfix after a
    /// rollback must start if it leaves the affected kind alone.
    public List<Change> unverifiedChanges(Build reader) {
        return builds().reversed().stream()
                .flatMap(writer -> changes(writer, reader).stream()
                        .filter(change ->
                                change.effect() != Change.Effect.SKIPS || strandsItems(change, writer, reader))
                        .filter(change -> !isVerified(change, writer, reader)))
                .distinct()
                .toList();
    }

    /// Types cannot show whether a build has removed the field of one that was rolled back, or has never had it. The
    /// items with that field would wait, so the developer has to say which it is.
    private boolean strandsItems(Change skipped, Build writer, Build reader) {
        return skipped.scope().role() == Change.Role.MESSAGE
                && skipped.scope().isWritten()
                && !hasRemoved(skipped, writer, reader);
    }

    private boolean isVerified(Change change, Build writer, Build reader) {
        boolean isOnlyOnce = change.effect() == Change.Effect.REDEFINES || change.effect() == Change.Effect.UNCERTAIN;
        String kind = change.scope().kind();
        return before(reader.first(), kind)
                .filter(predecessor -> isOnlyOnce
                        || predecessor.first() > writer.last()
                        || predecessor
                                .manifest()
                                .section(kind)
                                .equals(reader.manifest().section(kind)))
                .filter(predecessor -> changes(writer, predecessor).stream().anyMatch(change::isLike))
                .isPresent();
    }

    /// Why a former build cannot read all that a later one writes, from the former's point of view.
    public List<String> oneWayChanges(Build former, Build later) {
        return changes(later, former).stream()
                .filter(Change::breaksRunningWriter)
                .map(Change::problem)
                .distinct()
                .toList();
    }
}
