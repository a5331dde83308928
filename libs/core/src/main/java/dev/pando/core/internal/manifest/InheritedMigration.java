package dev.pando.core.internal.manifest;

import dev.pando.core.internal.schema.Form;
import dev.pando.core.internal.schema.Schema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A migration of the reader that a writer has had too, and that must not run on that writer's values.
///
/// After some fields are removed, such a value can fit the migration's former type better than today's. It would then
/// be converted twice.
///
/// @param former the reader's former type
/// @param before recognizes the values that the writer has converted
/// @param after recognizes those that it has written
public record InheritedMigration(Schema former, List<Evidence> before, List<Evidence> after) {

    /// For all states, messages and answers of a writer.
    public static Stream<InheritedMigration> between(Section writer, Section reader) {
        Stream<InheritedMigration> ofStates = writer.state().stream()
                .flatMap(state -> of(writer.schema(state), writer.stateMigrations(), reader.stateMigrations()));
        Stream<InheritedMigration> ofMessages = writer.messages().stream()
                .flatMap(message -> Stream.of(message.type(), message.answer()))
                .flatMap(type -> of(writer.schema(type), writer.messageMigrations(), reader.messageMigrations()));
        return Stream.concat(ofStates, ofMessages);
    }

    /// A former type changes with the types that it shares with today's, so the closest one counts as the same.
    static Stream<InheritedMigration> of(Schema written, List<Schema> ofWriter, List<Schema> ofReader) {
        List<InheritedMigration> inherited = new ArrayList<>();
        for (Schema former : Comparison.casesOf(ofWriter)) {
            for (Schema current : written.cases()) {
                var step = new Fit(former, current);
                if (step.acceptsRoot()) {
                    ofReader.stream()
                            .map(migration -> new Fit(former, migration))
                            .filter(Fit::acceptsRoot)
                            .min(Comparator.comparing(Fit::distance))
                            .filter(same -> same.distance().compareTo(new Fit(current, same.read).distance()) < 0)
                            .ifPresent(same -> inherited.add(new InheritedMigration(
                                    same.read, step.distinctions(), new Fit(current, former).distinctions())));
                }
            }
        }
        return inherited.stream();
    }

    /// Whether the migration is older than a value.
    public boolean predates(List<Form> value) {
        return matches(after, value) && !matches(before, value);
    }

    private static boolean matches(List<Evidence> evidence, List<Form> value) {
        return evidence.stream().anyMatch(each -> value.stream().anyMatch(each::matches));
    }
}
