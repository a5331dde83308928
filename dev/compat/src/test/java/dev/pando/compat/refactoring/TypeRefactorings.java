package dev.pando.compat.refactoring;

import dev.pando.compat.refactoring.Change.Remedy;
import dev.pando.compat.refactoring.Change.Safety;
import dev.pando.compat.refactoring.Declaration.Role;
import dev.pando.compat.refactoring.Schema.Migration;
import java.util.List;
import java.util.Optional;

/// Refactorings of whole types, kinds and packages.
final class TypeRefactorings {

    private static final int MAX_KINDS = 2;

    /// A kind can have any number of these.
    private static final List<Role> MESSAGES = List.of(Role.REQUEST, Role.TIMER, Role.JOB);

    private TypeRefactorings() {}

    static Change addMessage(Draft draft) {
        Declaration kind = draft.type(type -> type.role() == Role.ENTITY);
        int added =
                draft.generator().root(kind.id(), draft.dice().pick(MESSAGES)).id();
        Schema schema = draft.generator().complete(draft.schema());
        return new Change("add " + draft.name(schema.get(added)), schema, Safety.NEEDS_DRAIN);
    }

    static Change removeMessage(Draft draft) {
        Declaration removed = draft.type(type -> MESSAGES.contains(type.role())
                && draft.schema().all(type.kind(), type.role()).size() > 1);
        Schema schema = draft.schema().without(removed::equals).withoutUnusedTypes();
        return new Change("remove " + draft.name(removed), schema, retire(schema, removed));
    }

    static Change addKind(Draft draft) {
        Draft.require(draft.schema().kinds().size() < MAX_KINDS);
        Declaration kind = draft.generator().kind();
        return new Change("add the kind " + draft.name(kind), draft.with(kind), Safety.NEEDS_DRAIN);
    }

    static Change removeKind(Draft draft) {
        Declaration kind = draft.type(type -> draft.schema().kinds().indexOf(type) > 0);
        Schema schema = draft.schema().without(type -> type.kind() == kind.id());
        return new Change("remove the kind " + draft.name(kind), schema, retire(schema, kind))
                .remedied(draft.schema().storedName(kind));
    }

    private static Remedy retire(Schema schema, Declaration removed) {
        return new Remedy("`builder.retire(\"%s\")`", Safety.ONE_WAY, name -> schema.retiring(removed.id(), name));
    }

    static Change renameType(Draft draft) {
        return rename(draft, draft.type(TypeRefactorings::hasStoredName));
    }

    private static boolean hasStoredName(Declaration type) {
        return type.role().isData() || type.role() == Role.ENUM;
    }

    static Change renameSealedInterface(Draft draft) {
        Declaration family = draft.type(type -> type.role() == Role.SEALED);
        var name = new Declaration.Name(draft.generator().typeName(Role.SEALED), true, Optional.empty());
        return new Change(
                "rename " + draft.name(family) + " to " + name.simple(),
                draft.with(family.withName(name)),
                Safety.SAFE);
    }

    static Change renameKind(Draft draft) {
        return rename(draft, draft.type(type -> type.role() == Role.ENTITY));
    }

    private static Change rename(Draft draft, Declaration type) {
        String name = draft.generator().typeName(type.role());
        Change change = declareAs(
                draft,
                "rename " + draft.name(type) + " to " + name,
                type,
                name,
                type.name().isNested());
        return draft.maybeFixed(type, change, draft.schema().storedName(type));
    }

    static Change moveType(Draft draft) {
        Declaration type = draft.type(TypeRefactorings::hasStoredName);
        boolean isNested = !type.name().isNested();
        String description = "move " + draft.name(type) + (isNested ? " into" : " out of") + " its entity";
        return draft.maybeFixed(
                type,
                declareAs(draft, description, type, type.name().simple(), isNested),
                draft.schema().storedName(type));
    }

    static Change deleteWireName(Draft draft) {
        Declaration type = draft.type(each -> each.name().wire().isPresent());
        return declareAs(
                draft,
                "delete @WireName of " + draft.name(type),
                type,
                type.name().simple(),
                type.name().isNested());
    }

    private static Change declareAs(
            Draft draft, String description, Declaration type, String simple, boolean isNested) {
        // Pando recognizes a renamed kind by its shape, so that must stay.
        Draft.require(type.role() != Role.ENTITY || draft.schema().equals(draft.released()));
        var name = new Declaration.Name(simple, isNested, Optional.empty());
        var remedy = new Remedy(
                "`@WireName(\"%s\")` on `" + draft.name(type.withName(name)) + "`",
                Safety.SAFE,
                wire -> draft.with(type.withName(name.withWire(wire))));
        return new Change(description, draft.with(type.withName(name)), remedy);
    }

    static Change movePackage(Draft draft) {
        String name = "shop.v" + draft.generator().nextId();
        return new Change("move all types to " + name, draft.schema().withPackage(name), Safety.SAFE);
    }

    static Change deleteMigration(Draft draft) {
        Migration deleted = draft.pick(
                draft.schema().migrations().stream().filter(draft.released().migrations()::contains));
        return deleteMigrations(draft.schema(), List.of(deleted), Safety.BREAKING);
    }

    static Change deleteMigrations(Schema schema, List<Migration> deleted, Safety safety) {
        return new Change(
                "delete the migrations from "
                        + deleted.stream().map(Sources::formerName).toList(),
                schema.withMigrations(schema.migrations().stream().filter(migration -> !deleted.contains(migration))),
                safety);
    }
}
