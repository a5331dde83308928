package dev.pando.compat.refactoring;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A record, an enum or a sealed interface of the application.
///
/// @param id stays the same through all refactorings
/// @param kind the id of the entity that it belongs to
/// @param removals the fields that it once had
record Declaration(int id, int kind, Role role, Name name, List<Member> members, List<Removal> removals) {

    enum Role {
        /// Its members are the components of the id.
        ENTITY,
        STATE,
        /// Clients call with it, and entities send it to each other.
        REQUEST,
        ANSWER,
        TIMER,
        JOB,
        /// The result of a job.
        OUTCOME,
        /// A record inside of other records.
        PART,
        /// A sealed interface. The types of its members are its cases.
        SEALED,
        ENUM;

        /// Whether Pando stores or sends such a value by itself. It then has a [Member#SERIAL].
        boolean isRoot() {
            return isData() && this != PART;
        }

        /// Whether its members are ordinary fields.
        boolean isData() {
            return this != ENTITY && this != SEALED && this != ENUM;
        }
    }

    /// @param isNested whether it is declared inside of its entity
    /// @param wire the value of its `@WireName`
    record Name(String simple, boolean isNested, Optional<String> wire) {
        Name withWire(String wire) {
            return new Name(simple, isNested, Optional.of(wire));
        }
    }

    /// @param isDeclared whether `@RemovedFields` names it
    record Removal(Member field, boolean isDeclared) {}

    Member member(String name) {
        return members.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /// Ids and defaults use this constant of an enum, so no refactoring removes it.
    Member oldestMember() {
        return Collections.min(members, Comparator.comparingInt(Member::id));
    }

    Declaration withName(Name name) {
        return new Declaration(id, kind, role, name, members, removals);
    }

    Declaration withMembers(List<Member> members) {
        return new Declaration(id, kind, role, name, List.copyOf(members), removals);
    }

    Declaration withRemovals(List<Removal> removals) {
        return new Declaration(id, kind, role, name, members, List.copyOf(removals));
    }

    Declaration adding(Member member) {
        return withMembers(Stream.concat(members.stream(), Stream.of(member)).toList());
    }

    Declaration replacing(Member member) {
        return withMembers(members.stream()
                .map(each -> each.id() == member.id() ? member : each)
                .toList());
    }

    Declaration without(Member member) {
        return withMembers(
                members.stream().filter(each -> each.id() != member.id()).toList());
    }

    Declaration removing(Member field, boolean isDeclared) {
        return without(field)
                .withRemovals(Stream.concat(removals.stream(), Stream.of(new Removal(field, isDeclared)))
                        .toList());
    }

    Declaration declaringRemovals(boolean isDeclared) {
        return withRemovals(removals.stream()
                .map(removal -> new Removal(removal.field(), isDeclared))
                .toList());
    }
}
