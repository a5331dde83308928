package dev.pando.core.internal.manifest;

import dev.pando.core.internal.schema.Schema;
import dev.pando.core.internal.schema.TypeRef;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.stream.Stream;

/*
 * Problem.   The reader of stored values is tolerant: it skips, defaults and converts. From one value it cannot tell a
 *            renamed field from a removed and an added one, and it meets that value only months after the deploy.
 * Approach.  Compare the types of a writer and a reader as the real reader would compare a value with them. Each change
 *            has its evidence: a test on the names in stored bytes. The start uses that to find an affected row, and a
 *            running node to refuse an affected value. A change is one-way if the reverse comparison is breaking.
 * Invariant. If there is no breaking change, the reader gets every field that both builds have, from every value that
 *            the writer can write or read.
 */
/// Lists what one build cannot read of another's kind. It is a pure function.
public final class Comparison {

    /// The ways in which a build reads the values of one role.
    private record Readers(Schema today, List<Schema> migrations) {

        boolean isMigration(Fit fit) {
            return !fit.read.equals(today);
        }

        /// As [#best], for a type that the writer has beside these migrations.
        Fit bestForCurrent(Schema written, List<Schema> ofWriter) {
            List<Schema> newer = new ArrayList<>(migrations);
            InheritedMigration.of(written, ofWriter, migrations).forEach(inherited -> newer.remove(inherited.former()));
            return new Readers(today, newer).best(written);
        }

        /// The real reader drops the candidates that throw. Today's type wins a tie.
        Fit best(Schema written) {
            return Stream.concat(
                            Stream.of(new Fit(written, today)),
                            migrations.stream()
                                    .map(former -> new Fit(written, former))
                                    .filter(Fit::acceptsRoot))
                    .min(Comparator.comparing((Fit fit) -> !fit.acceptsRoot())
                            .thenComparingInt(this::obstacles)
                            .thenComparing(Fit::distance, Fit.Distance.OF_READER))
                    .orElseThrow();
        }

        /// A migration that fits worse than today's type is no remedy for that type's failures if it loses a field.
        private int obstacles(Fit fit) {
            boolean isUnrelated = isMigration(fit)
                    && !fit.lost.isEmpty()
                    && Fit.Distance.OF_READER.compare(fit.distance(), new Fit(fit.written, today).distance()) >= 0;
            return isUnrelated ? Integer.MAX_VALUE : fit.failures();
        }
    }

    private final Section writer;
    private final Optional<Section> writersParent;
    private final Section reader;
    private final Manifest readerBuild;
    private final Renames renames;
    private final SequencedSet<Change> changes = new LinkedHashSet<>();

    private Comparison(
            Section writer, Optional<Section> writersParent, Section reader, Manifest readerBuild, Renames renames) {
        this.writer = writer;
        this.writersParent = writersParent;
        this.reader = reader;
        this.readerBuild = readerBuild;
        this.renames = renames;
    }

    /// Empty if the reader does not have the kind.
    ///
    /// @param writersParent the kind as it was before the writer's first deploy
    public static List<Change> of(Section writer, Optional<Section> writersParent, Manifest reader, Renames renames) {
        return reader.section(writer.name())
                .filter(section -> !section.equals(writer))
                .map(section -> new Comparison(writer, writersParent, section, reader, renames).changes())
                .orElse(List.of());
    }

    private List<Change> changes() {
        changes.addAll(AddressChanges.ofId(writer, reader, readerBuild));
        writer.state().ifPresent(this::compareStates);
        writer.messages().forEach(this::compareMessage);
        for (Schema former : casesOf(writer.messageMigrations())) {
            compareMigration(
                    Change.Role.MESSAGE,
                    former,
                    messagesLike(former.root(), writer),
                    new Readers(messagesLike(former.root(), reader), reader.messageMigrations()));
        }
        return List.copyOf(changes);
    }

    private void compareStates(TypeRef state) {
        if (reader.state().isEmpty()) {
            changes.add(new Change(
                    new Change.Scope(writer.name(), Change.Role.STATE, List.of(), true),
                    Change.Effect.REDEFINES,
                    Evidence.OfType.ANY_VALUE,
                    writer.name() + " no longer stores its state",
                    AddressChanges.undoOrNewKind(writer)));
            return;
        }
        var readers = new Readers(reader.schema(reader.state().get()), reader.stateMigrations());
        for (Schema written : writer.schema(state).cases()) {
            add(
                    scope(Change.Role.STATE, written),
                    writer.name() + "'s state",
                    readers.bestForCurrent(written, writer.stateMigrations()),
                    readers);
        }
        casesOf(writer.stateMigrations())
                .forEach(former -> compareMigration(Change.Role.STATE, former, writer.schema(state), readers));
    }

    private void compareMessage(Section.Message message) {
        Schema written = writer.schema(message.type());
        String name = Wording.type(message.type());
        // Any entity may start a job, so the migrations of all apply to it.
        Stream<Section> owners = message.isJob() ? readerBuild.sections().values().stream() : Stream.of(reader);
        var readers = new Readers(
                messagesLike(message.type(), reader),
                owners.flatMap(owner -> owner.messageMigrations().stream()).toList());
        Fit fit = readers.bestForCurrent(written, writer.messageMigrations());
        if (fit.acceptsRoot() || !message.isJob() || !mayRunElsewhere(fit)) {
            add(scope(Change.Role.MESSAGE, written), name, fit, readers);
        }
        for (Section.Message own : reader.messages()) {
            if (own.type().equals(message.type())) {
                var answers = new Readers(reader.schema(own.answer()), reader.messageMigrations());
                for (Schema answer : writer.schema(message.answer()).cases()) {
                    add(
                            scope(Change.Role.ANSWER, answer),
                            name + "'s answer",
                            answers.bestForCurrent(answer, writer.messageMigrations()),
                            answers);
                }
            }
        }
    }

    /// A job outside of its entity may be listed on only some nodes. It counts as renamed if an equal one appears.
    private boolean mayRunElsewhere(Fit job) {
        String name = job.written.root().labels().getFirst();
        return readerBuild.sections().values().stream().anyMatch(other -> other.hasMessage(name))
                || (!name.startsWith(writer.name() + "$")
                        && job.vanished.stream()
                                .flatMap(gone -> gone.successors().stream())
                                .noneMatch(other -> job.read
                                        .declaration(other)
                                        .equals(writer.declarations().get(name))));
    }

    /// All named messages as the cases of one type, or else the one JDK type that the handler takes.
    private static Schema messagesLike(TypeRef type, Section section) {
        List<String> cases = new ArrayList<>();
        for (Section.Message message : section.messages()) {
            if (message.type() instanceof TypeRef.Named named) {
                cases.addAll(named.cases());
            } else if (!(type instanceof TypeRef.Named)) {
                return section.schema(message.type());
            }
        }
        return section.schema(new TypeRef.Named(cases));
    }

    /// Compares the values that the writer converts. Idle entities keep them for months.
    private void compareMigration(Change.Role role, Schema former, Schema current, Readers readers) {
        Change.Scope scope = scope(role, former);
        String name = Wording.type(former.root());
        Fit ofFormer = readers.best(former);
        var step = new Fit(former, current);
        // The writer's own type of the same name, from which the reader must tell the former one.
        Optional<Fit> ofCurrent = current.cases().stream()
                .filter(one -> new Fit(former, one).acceptsRoot() || new Fit(one, former).acceptsRoot())
                .findFirst()
                .map(one -> readers.bestForCurrent(
                        one, role == Change.Role.STATE ? writer.stateMigrations() : writer.messageMigrations()));
        Optional<Fit> confused = ofCurrent.filter(other -> other.read.equals(ofFormer.read));
        boolean isReverted = confused.isPresent()
                && ofFormer.distance().compareTo(confused.get().distance()) < 0;
        if (isReverted && !readers.isMigration(ofFormer)) {
            addMigrated(role, confused.orElseThrow(), ofFormer);
        }
        if (isReverted || (confused.isEmpty() && ofFormer.acceptsRoot())) {
            add(scope.onlyStored(), name, ofFormer, readers);
        } else if (!readerBuild.retires(name) && !isInherited(role, former)) {
            for (Evidence evidence : step.acceptsRoot() ? step.distinctions() : List.of(Evidence.OfType.ANY_VALUE)) {
                addLostMigration(
                        scope, name, ofFormer.acceptsRoot() ? Change.Effect.MISREADS : Change.Effect.FAILS, evidence);
            }
        }
    }

    /// Only the build that has introduced a migration shows which values need it. A later one may have added a field,
    /// which the migrated values lack too.
    private boolean isInherited(Change.Role role, Schema former) {
        return writersParent
                .map(role == Change.Role.STATE ? Section::stateMigrations : Section::messageMigrations)
                .filter(migrations -> casesOf(migrations).contains(former))
                .isPresent();
    }

    private void addLostMigration(Change.Scope scope, String name, Change.Effect effect, Evidence evidence) {
        changes.add(new Change(
                scope.onlyStored(),
                effect,
                evidence,
                name + " has lost its migration",
                "Restore the migration, and delete it after `pando.migrate(" + Wording.type(reader.className())
                        + ".class)` has run"));
    }

    /// The reader has the form from before the writer's migration, which may have changed a unit or merged fields.
    private void addMigrated(Change.Role role, Fit current, Fit former) {
        List<Evidence> evidence = new ArrayList<>();
        for (Fit.Records record : current.records) {
            current.gained.stream()
                    .filter(field -> field.slot().type().equals(record.type())
                            && former.writtenType(field.slot()).isPresent())
                    .forEach(field -> evidence.add(new Evidence.Both(
                            FitChanges.lacks(field.slot()),
                            new Evidence.Closer(record.type(), record.written(), record.read()))));
        }
        Stream.concat(current.widened.stream(), current.narrowed.stream())
                .filter(field -> former.writtenType(field.slot())
                        .filter(type -> !type.equals(field.written()))
                        .isPresent())
                .forEach(field -> field.distinction().ifPresent(evidence::add));
        evidence.forEach(each -> changes.add(new Change(
                scope(role, current.written),
                Change.Effect.MISREADS,
                each,
                Wording.type(current.written.root()) + " has the form from before a migration",
                "Restore the later form, or add " + Wording.migration(role) + " that reverses it")));
    }

    private void add(Change.Scope scope, String subject, Fit fit, Readers readers) {
        var found = new FitChanges(fit, scope, subject, readerBuild, FitChanges.Advice.ofEntities(scope.role()));
        changes.addAll(readers.isMigration(fit) ? found.ofMigration() : found.ofTodaysType(renames));
    }

    private Change.Scope scope(Change.Role role, Schema written) {
        return new Change.Scope(writer.name(), role, written.root().labels(), true);
    }

    static List<Schema> casesOf(List<Schema> schemas) {
        return schemas.stream().flatMap(schema -> schema.cases().stream()).toList();
    }
}
