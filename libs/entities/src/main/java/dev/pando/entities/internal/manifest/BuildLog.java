package dev.pando.entities.internal.manifest;

import static java.util.Objects.requireNonNull;

import dev.pando.core.internal.manifest.Change;
import dev.pando.core.internal.manifest.Comparison;
import dev.pando.core.internal.manifest.Manifest;
import dev.pando.core.internal.manifest.ManifestText;
import dev.pando.core.internal.manifest.Renames;
import dev.pando.core.internal.manifest.Section;
import dev.pando.core.internal.manifest.SkippedMigrations;
import dev.pando.core.internal.manifest.Version;
import dev.pando.sql.internal.entities.Deployment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The builds that have run on one database, in their order. Immutable, apart from the comparisons that it remembers.
///
/// The order of starts says nothing about ancestry: a later build may be a hotfix of an old one, or another program. So
/// each kind has its own [Version]s, and a build with a logged version is a rollback of that kind.
public final class BuildLog {

    private static final Logger log = LoggerFactory.getLogger(BuildLog.class);

    /// Begins each manifest that was checked by declarations. Release 0.5 skips it as a comment, and the hash does not
    /// cover it. This is the stored format "builds 2".
    private static final String DECLARED = "# builds 2\n";

    /// A later release raises one of the two numbers if this one would misread the values of its builds.
    private static final Pattern LATER_RULES = Pattern.compile("# builds (?!2\n)|(# builds 2\n)?format (?!1\n)");

    /// Enough to look past a few other programs. Asking all builds would make a start quadratic in their number.
    private static final int RECENT_BUILDS_MAX = 5;

    /// The rules under which a build was logged.
    public enum Rules {
        /// Release 0.5 inferred removals, and chose migrations by their fit.
        INFERRED,
        DECLARED,
        /// Those of a later release.
        UNKNOWN
    }

    /// A build with the numbers of its first and its last [Deployment].
    ///
    /// @param versions by kind
    public record Build(
            String hash, Manifest manifest, Map<String, Version> versions, Rules rules, int first, int last) {

        /// Whether release 0.5 has logged it.
        public boolean isLegacy() {
            return rules == Rules.INFERRED;
        }

        public boolean has(String kind) {
            return versions.containsKey(kind);
        }

        public Version version(String kind) {
            return requireNonNull(versions.get(kind), kind);
        }

        boolean hasVersionOf(Build other, String kind) {
            return has(kind) && version(kind).equals(other.version(kind));
        }
    }

    private record Pair(Version writer, String reader) {}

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
                next.builds.put(
                        entry.build(),
                        known == null
                                ? next.newBuild(entry)
                                : new Build(
                                        known.hash(),
                                        known.manifest(),
                                        known.versions(),
                                        known.rules(),
                                        known.first(),
                                        entry.number()));
                next.hashes.add(entry.build());
            }
        }
        return next;
    }

    private Build newBuild(Deployment entry) {
        Manifest manifest = parse(entry);
        Rules rules = rulesOf(entry);
        Map<String, Version> versions = new TreeMap<>();
        for (Map.Entry<String, Section> kind : manifest.sections().entrySet()) {
            List<Version> earlier = versions(kind.getKey());
            Version version = earlier.stream()
                    .filter(each -> each.section().equals(kind.getValue()))
                    .findFirst()
                    .orElseGet(() -> new Version(kind.getValue(), rules == Rules.INFERRED, earlier));
            versions.put(kind.getKey(), version);
            // Most deploys change one kind, so the others share their sections.
            kind.setValue(version.section());
        }
        return new Build(entry.build(), manifest, versions, rules, entry.number(), entry.number());
    }

    private static Rules rulesOf(Deployment entry) {
        String text = entry.manifest().orElse("");
        if (LATER_RULES.matcher(text).lookingAt()) {
            log.warn("build {} follows the rules of a later release of Pando. Upgrade this node", entry.build());
            return Rules.UNKNOWN;
        }
        return text.startsWith(DECLARED) ? Rules.DECLARED : Rules.INFERRED;
    }

    private static Manifest parse(Deployment entry) {
        try {
            return ManifestText.read(entry.manifest().orElse(""));
        } catch (IllegalArgumentException e) {
            log.warn(
                    "the types of build {} are not compared, because this release cannot read its manifest: {}",
                    entry.build(),
                    e.getMessage());
            return Manifest.EMPTY;
        }
    }

    /// The entry with which a build would continue this log.
    public Deployment entryOf(String hash, Manifest manifest) {
        return new Deployment(
                size() + 1,
                hash,
                builds.containsKey(hash) ? Optional.empty() : Optional.of(DECLARED + ManifestText.write(manifest)));
    }

    public BuildLog followedBy(Manifest manifest) {
        return with(List.of(entryOf(manifest.hash(), manifest)));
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

    /// In the order of their first deploys.
    public List<Version> versions(String kind) {
        return buildsWith(kind).map(build -> build.version(kind)).distinct().toList();
    }

    public Stream<Build> buildsWith(String kind) {
        return builds().stream().filter(build -> build.has(kind));
    }

    /// The first build with the same version of a kind.
    private Build originOf(Build build, String kind) {
        return buildsWith(kind)
                .filter(other -> other.hasVersionOf(build, kind))
                .findFirst()
                .orElseThrow();
    }

    public boolean introduces(Build build, String kind) {
        return originOf(build, kind).first() == build.first();
    }

    /// How a reader takes the values of a writer, in the kinds that both have.
    public List<Change> changes(Build writer, Build reader) {
        return writer.versions().keySet().stream()
                .filter(reader::has)
                .flatMap(kind -> changes(writer, reader, kind).stream())
                .toList();
    }

    private List<Change> changes(Build writer, Build reader, String kind) {
        return changes.computeIfAbsent(
                new Pair(writer.version(kind), reader.hash()),
                pair -> Comparison.of(
                        pair.writer(),
                        reader.version(kind),
                        versions(kind),
                        reader.manifest(),
                        renames.computeIfAbsent(kind, this::renamesOf)));
    }

    /// A rollback undoes several deploys at once, so only the first deploy of a version shows what belongs together.
    private Renames renamesOf(String kind) {
        var found = new Renames();
        buildsWith(kind)
                .filter(build -> build.isLegacy() || introduces(build, kind))
                .forEach(build -> before(build.first(), kind).ifPresent(parent -> {
                    Section former = parent.version(kind).section();
                    Section after = build.version(kind).section();
                    if (build.isLegacy() || after.owner() == Section.Owner.PROTOCOL) {
                        found.addDeploy(former, after);
                    } else {
                        found.addDeclaredDeploy(former, after);
                    }
                    int since = (build.isLegacy() ? parent : originOf(parent, kind)).first();
                    buildsWith(kind)
                            .filter(other -> other.first() > since
                                    && other.first() < build.first()
                                    && (build.isLegacy() || !other.isLegacy()))
                            .forEach(rolledBack -> found.addSecondAttempt(
                                    former, rolledBack.version(kind).section(), after));
                }));
        return found;
    }

    /// Whether release 0.5 has accepted the loss of a field. It took a field for removed if a build before had it. Such
    /// a removal passes on to the builds that follow, or the timers with that field would wait for ever.
    public boolean isLegacyRemoval(Change change, Build writer, Build reader) {
        String kind = change.scope().kind();
        // A later rollback of the kind, such as an old script, does not bring the field back.
        int written = (writer.isLegacy() ? writer : originOf(writer, kind)).first();
        if ((change.effect() != Change.Effect.SKIPS && change.effect() != Change.Effect.MERGES)
                || buildsWith(kind).noneMatch(build -> build.isLegacy() && build.first() > written)) {
            return false;
        }
        return Stream.of(reader, originOf(reader, kind))
                .flatMap(start -> predecessors(start, kind)
                        .takeWhile(build -> loses(change, writer, build))
                        .filter(Build::isLegacy)
                        .limit(1))
                .anyMatch(legacy -> written < legacy.first()
                        && predecessors(legacy, kind).anyMatch(former -> loses(change, former, legacy)));
    }

    /// A build, the one that its first deploy has replaced, and so on.
    private Stream<Build> predecessors(Build build, String kind) {
        return Stream.iterate(
                        Optional.of(build),
                        Optional::isPresent,
                        next -> before(next.orElseThrow().first(), kind))
                .flatMap(Optional::stream);
    }

    private boolean loses(Change field, Build writer, Build reader) {
        return changes(writer, reader, field.scope().kind()).stream()
                .anyMatch(other -> other.evidence().equals(field.evidence()));
    }

    /// The changes for which a new build is refused if they affect a row or a running node. A rollback of a kind has
    /// none.
    public List<Change> newChanges(Build writer, Build reader) {
        List<Version> introduced = reader.versions().keySet().stream()
                .filter(kind -> introduces(reader, kind))
                .map(reader::version)
                .toList();
        Stream<Change> skipped = writer.versions().keySet().stream()
                .filter(kind -> reader.has(kind) && introduces(reader, kind) && !writer.hasVersionOf(reader, kind))
                .flatMap(kind -> new SkippedMigrations(
                                reader.version(kind),
                                before(reader.first(), kind).orElse(writer).version(kind),
                                reader.manifest())
                        .of(writer.version(kind), introduced).stream());
        return Stream.concat(
                        skipped,
                        changes(writer, reader).stream()
                                .filter(change -> change.effect() != Change.Effect.SKIPS || change.skipsWrittenField())
                                .filter(change -> !isLegacyRemoval(change, writer, reader))
                                .filter(change ->
                                        introduces(reader, change.scope().kind())))
                .toList();
    }

    /// The [#newChanges] for which the start must read rows. It leaves out those for which another start has found no
    /// row since the writer's last one.
    public List<Change> unverifiedChanges(Build reader) {
        return builds().reversed().stream()
                .flatMap(writer ->
                        newChanges(writer, reader).stream().filter(change -> !isVerified(change, writer, reader)))
                .distinct()
                .toList();
    }

    private boolean isVerified(Change change, Build writer, Build reader) {
        boolean isOnlyOnce = change.effect() == Change.Effect.REDEFINES || change.effect() == Change.Effect.UNCERTAIN;
        return isSharedWith(
                other -> isOnlyOnce
                        ? other.last() > writer.last()
                        : other.first() > writer.last()
                                && introduces(other, change.scope().kind()),
                change,
                writer,
                reader);
    }

    /// Whether one of the recent builds before the reader has the change too.
    private boolean isSharedWith(Predicate<Build> others, Change change, Build writer, Build reader) {
        String kind = change.scope().kind();
        return buildsWith(kind)
                .filter(other -> other.first() < reader.first() && others.test(other))
                .sorted(Comparator.comparingInt(Build::last).reversed())
                .limit(RECENT_BUILDS_MAX)
                .anyMatch(other -> changes(writer, other, kind).stream().anyMatch(change::isLike));
    }

    /// How a rollback of a kind takes the values of the builds that have run since its version last did.
    ///
    /// @param before this log without the reader's start
    public List<Change> rollbackChanges(Build reader, String kind, BuildLog before) {
        int since = before.buildsWith(kind)
                .filter(build -> build.hasVersionOf(reader, kind))
                .mapToInt(Build::last)
                .max()
                .orElseThrow();
        return before.buildsWith(kind)
                .filter(writer -> writer.last() > since)
                .flatMap(writer -> changes(writer, reader, kind).stream()
                        .filter(change -> !isLegacyRemoval(change, writer, reader)))
                .toList();
    }

    /// Why a former build cannot read all values of a kind after a later one, from the former's point of view.
    public List<String> oneWayChanges(Build former, Build later, String kind) {
        return changes(later, former, kind).stream()
                .filter(Change::preventsRollback)
                .map(Change::problem)
                .distinct()
                .toList();
    }
}
