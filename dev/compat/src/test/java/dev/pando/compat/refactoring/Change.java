package dev.pando.compat.refactoring;

import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A refactoring that was applied, and what Pando must make of it.
///
/// @param schema the types afterwards
/// @param remedy the line that a refusal must suggest; empty if no single line fixes the change
record Change(String description, Schema schema, Safety safety, Optional<Remedy> remedy) {

    /// In ascending order of risk. No value may be lost or changed at any level.
    enum Safety {
        /// The build starts, and no call fails, also beside the former build and after a rollback.
        SAFE,
        /// As [#SAFE], if outdated nodes can give their shards away.
        NEEDS_DRAIN,
        /// The build starts. Calls may fail while a former build runs.
        ONE_WAY,
        /// The build may be refused. If it starts, no value is affected.
        BREAKING;

        Safety max(Safety other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    /// @param suggestion a part of the refusal, with `%s` for the value that Pando chooses
    /// @param apply writes the suggested line with that value
    record Remedy(String suggestion, Safety safety, Function<String, Schema> apply) {

        /// @throws AssertionError if the refusal lacks the suggestion
        Change follow(String refusal) {
            Matcher found = Pattern.compile(Pattern.quote(suggestion).replace("%s", "\\E([^`]*)\\Q"))
                    .matcher(refusal);
            if (!found.find()) {
                throw new AssertionError("the refusal does not suggest " + suggestion);
            }
            return new Change("write " + found.group(), apply.apply(found.group(1)), safety);
        }
    }

    Change(String description, Schema schema, Safety safety) {
        this(description, schema, safety, Optional.empty());
    }

    /// A breaking change.
    Change(String description, Schema schema, Remedy remedy) {
        this(description, schema, Safety.BREAKING, Optional.of(remedy));
    }

    /// This change with its remedy, as written by a developer who has read the manual.
    Change remedied(String value) {
        Remedy line = remedy.orElseThrow();
        return new Change(
                description + ", with " + line.suggestion().replace("%s", value),
                line.apply().apply(value),
                line.safety());
    }

    Change andThen(Change next) {
        return new Change(
                description + "; " + next.description,
                next.schema,
                safety.max(next.safety),
                next.remedy.map(line -> new Remedy(line.suggestion(), safety.max(line.safety()), line.apply())));
    }
}
