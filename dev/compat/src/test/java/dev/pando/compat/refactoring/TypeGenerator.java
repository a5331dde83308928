package dev.pando.compat.refactoring;

import dev.pando.compat.refactoring.Declaration.Role;
import dev.pando.compat.refactoring.Type.Declared;
import dev.pando.compat.refactoring.Type.Many;
import dev.pando.compat.refactoring.Type.Maybe;
import dev.pando.compat.refactoring.Type.Reference;
import dev.pando.compat.refactoring.Type.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Invents kinds, types and fields. No id is used twice in a history.
final class TypeGenerator {

    private static final int MAX_DEPTH = 3;
    private static final List<String> KINDS = List.of("Account", "Wallet", "Order", "Coupon");
    private static final List<String> FIELDS = List.of("cents", "balance", "note", "limit", "owner", "total");
    private static final List<String> CONSTANTS = List.of("OPEN", "ACTIVE", "PAID", "CLOSED");

    private final Dice dice;

    /// The types that no schema has yet.
    private final List<Declaration> invented = new ArrayList<>();

    private int lastId;
    private int firstKind;

    TypeGenerator(Dice dice) {
        this.dice = dice;
    }

    int nextId() {
        return ++lastId;
    }

    /// Adds the types that were invented since the last call.
    Schema complete(Schema schema) {
        Schema complete = schema;
        for (Declaration type : invented) {
            complete = complete.with(type);
        }
        invented.clear();
        return complete;
    }

    String typeName(Role role) {
        return (role == Role.ENTITY ? dice.pick(KINDS) : title(role)) + nextId();
    }

    String memberName(Role owner) {
        return dice.pick(owner == Role.ENUM ? CONSTANTS : FIELDS) + nextId();
    }

    Member field(Type type) {
        return Member.of(nextId(), memberName(Role.PART), type);
    }

    Member constant() {
        return Member.of(nextId(), memberName(Role.ENUM), Scalar.TEXT);
    }

    /// Invents an entity with a type for each role. Several of them contain an `Entry`, whose name Pando also uses.
    Declaration kind() {
        int kind = nextId();
        if (firstKind == 0) {
            firstKind = kind;
        }
        Declared entry = declare(kind, Role.PART, "Entry", fields(kind, 2));
        for (Role role : Role.values()) {
            if (role.isRoot()) {
                List<Member> fields = rootFields(kind);
                if (role == Role.STATE || dice.oneIn(3)) {
                    fields.add(field(maybeInContainer(entry)));
                }
                declare(kind, role, title(role), fields);
            }
        }
        root(kind, dice.pick(List.of(Role.REQUEST, Role.TIMER, Role.JOB)));

        List<Member> id = new ArrayList<>(List.of(idComponent()));
        if (!dice.oneIn(3)) {
            id.add(dice.oneIn(3) ? field(enumeration(kind)) : idComponent());
        }
        var name = new Declaration.Name(typeName(Role.ENTITY), false, Optional.empty());
        invented.add(new Declaration(kind, kind, Role.ENTITY, name, id, List.of()));
        return invented.getLast();
    }

    Member idComponent() {
        return field(dice.pick(List.of(Scalar.TEXT, Scalar.INT, Scalar.LONG)));
    }

    Declared root(int kind, Role role) {
        return declare(kind, role, typeName(role), rootFields(kind));
    }

    Declared part(int kind, List<Member> fields) {
        return declare(kind, Role.PART, typeName(Role.PART), fields);
    }

    Declared enumeration(int kind) {
        return declare(kind, Role.ENUM, typeName(Role.ENUM), List.of(constant(), constant(), constant()));
    }

    Member sealedCase(int kind) {
        return field(part(kind, List.of(field(maybeInContainer(scalar())))));
    }

    Scalar scalar() {
        // Numbers have the most refactorings.
        return dice.pick(dice.oneIn(3) ? List.of(Scalar.INT, Scalar.LONG, Scalar.BOOLEAN) : List.of(Scalar.values()));
    }

    /// A field that a record can gain without an annotation.
    Member fieldWithImplicitDefault(int kind) {
        Type type = withImplicitDefault(type(kind, MAX_DEPTH - 1));
        return field(type).withInitial(type.implicitDefault().orElseThrow());
    }

    Type withImplicitDefault(Type type) {
        return type.implicitDefault().isPresent() ? type : optional(type.element());
    }

    Maybe optional(Type element) {
        return new Maybe(element, dice.oneIn(2) ? Maybe.Style.OPTIONAL : Maybe.Style.NULLABLE);
    }

    private List<Member> rootFields(int kind) {
        List<Member> fields = fields(kind, 1);
        fields.addFirst(Member.SERIAL);
        return fields;
    }

    private List<Member> fields(int kind, int depth) {
        List<Member> fields = new ArrayList<>();
        for (int left = dice.between(1, 3); left > 0; left--) {
            fields.add(field(type(kind, depth)));
        }
        return fields;
    }

    private Type type(int kind, int depth) {
        return maybeInContainer(
                switch (dice.between(1, 14)) {
                    case 1, 2 -> depth < MAX_DEPTH ? part(kind, fields(kind, depth + 1)) : scalar();
                    case 3 -> enumeration(kind);
                    case 4 -> new Reference(firstKind);
                    case 5 ->
                        declare(kind, Role.SEALED, typeName(Role.SEALED), List.of(sealedCase(kind), sealedCase(kind)));
                    default -> scalar();
                });
    }

    private Type maybeInContainer(Type element) {
        return dice.oneIn(element instanceof Declared ? 2 : 4)
                ? dice.pick(List.of(
                        new Maybe(element, dice.pick(List.of(Maybe.Style.values()))),
                        new Many(element, dice.pick(List.of(Many.Style.LIST, Many.Style.PAGE))),
                        new Many(element, dice.pick(List.of(Many.Style.values())))))
                : element;
    }

    private Declared declare(int kind, Role role, String name, List<Member> members) {
        int id = nextId();
        invented.add(new Declaration(
                id, kind, role, new Declaration.Name(name, true, Optional.empty()), members, List.of()));
        return new Declared(id);
    }

    private static String title(Role role) {
        return role == Role.JOB
                ? "Work"
                : role.name().charAt(0) + role.name().substring(1).toLowerCase(Locale.ROOT);
    }
}
