package dev.pando.entities.internal.upgrade;

import dev.pando.Entity;
import dev.pando.core.Call;
import dev.pando.core.internal.WireAccess;
import dev.pando.core.internal.WireAccess.Decoded;
import dev.pando.core.internal.manifest.Change;
import dev.pando.core.internal.manifest.InheritedMigration;
import dev.pando.core.internal.manifest.Manifest;
import dev.pando.core.internal.schema.Form;
import dev.pando.core.internal.schema.Naming;
import dev.pando.core.internal.schema.Schema;
import dev.pando.core.wire.Codec;
import dev.pando.core.wire.StateFormat;
import dev.pando.core.wire.StateMigration;
import dev.pando.core.wire.WireException;
import dev.pando.entities.internal.base.Environment;
import dev.pando.entities.internal.base.JobClasses;
import dev.pando.entities.internal.base.Kind;
import dev.pando.entities.internal.manifest.Manifests;
import dev.pando.entities.internal.manifest.StoredNames;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Reads the user's values with this build's types and migrations. It runs the user's code.
public final class Decoder {

    private final Environment environment;
    private final Naming naming;
    private final List<InheritedMigration> inherited;

    /// By the name of a migration's former type.
    private final Map<String, List<InheritedMigration>> byMigration = new ConcurrentHashMap<>();

    /// @param builds this one among them
    Decoder(Environment environment, Manifest own, List<Manifest> builds) {
        this.environment = environment;
        this.naming = new StoredNames(environment.kinds().all(), builds);
        this.inherited = builds.stream()
                .flatMap(build -> build.sections().values().stream())
                .distinct()
                .flatMap(writer -> own.section(writer.name()).stream()
                        .flatMap(reader -> InheritedMigration.between(writer, reader)))
                .distinct()
                .toList();
    }

    public Naming naming() {
        return naming;
    }

    Reading id(Kind kind, String id) {
        return new Reading(
                Optional.of(kind.name),
                Change.Role.ID,
                () -> onlyRoot(id),
                () -> new Decoded(kind.id.read(id), true, false, List.of()));
    }

    public Reading state(Kind kind, Entity<?, ?> entity, StateFormat<Object> format, byte[] stored) {
        return new Reading(
                Optional.of(kind.name),
                Change.Role.STATE,
                () -> forms(stored),
                () -> WireAccess.get()
                        .readState(codec(), naming, stored, format, () -> applicable(entity.migrations(), stored)));
    }

    Reading request(Kind kind, Entity<?, ?> entity, byte[] payload) {
        return message(
                Optional.of(kind.name),
                Change.Role.MESSAGE,
                payload,
                kind.hasGenericRequests()
                        ? new WireAccess.Argument(kind.type, Entity.class, 0)
                        : new WireAccess.AnyOf(kind::handlesClass),
                entity::messageMigrations);
    }

    Reading answer(Kind kind, Entity<?, ?> entity, Class<?> ask, byte[] payload) {
        return message(
                Optional.of(kind.name),
                Change.Role.ANSWER,
                payload,
                new WireAccess.Argument(ask, Call.class, 0),
                entity::messageMigrations);
    }

    /// A job also runs if this build cannot read the id of its entity.
    Reading job(Key key, byte[] payload) {
        Supplier<List<StateMigration<?>>> migrations = () -> {
            List<StateMigration<?>> all =
                    new ArrayList<>(entityOf(key).map(Entity::messageMigrations).orElse(List.of()));
            environment.kinds().all().stream()
                    .filter(other -> !other.name.equals(key.kind()))
                    .forEach(other -> all.addAll(other.prototype().messageMigrations()));
            return all;
        };
        return message(
                Optional.empty(),
                Change.Role.MESSAGE,
                payload,
                new WireAccess.AnyOf(JobClasses::isJobOrAction),
                migrations);
    }

    /// Empty for a message or timer of an entity that this build cannot address.
    public Optional<Reading> item(Key key, Item item) {
        return item.type() == Item.Type.ACTION
                ? Optional.of(job(key, item.payload()))
                : entityOf(key)
                        .map(entity -> request(environment.kinds().of(entity.getClass()), entity, item.payload()));
    }

    public Optional<Entity<?, ?>> entityOf(Key key) {
        return Optional.ofNullable(environment.kinds().named(key.kind()))
                .filter(kind -> !environment.kinds().isInternal(kind.name))
                .flatMap(kind -> kind.id.tryRead(key.id()))
                .map(entity -> (Entity<?, ?>) entity);
    }

    private Reading message(
            Optional<String> kind,
            Change.Role role,
            byte[] payload,
            WireAccess.Expected expected,
            Supplier<List<StateMigration<?>>> migrations) {
        return new Reading(
                kind,
                role,
                () -> forms(payload),
                () -> WireAccess.get()
                        .readMessage(codec(), naming, payload, expected, () -> applicable(migrations.get(), payload)));
    }

    private List<StateMigration<?>> applicable(List<? extends StateMigration<?>> migrations, byte[] stored) {
        List<StateMigration<?>> applicable = new ArrayList<>(migrations);
        if (!migrations.isEmpty()) {
            List<Form> value = forms(stored);
            applicable.removeIf(migration -> inherited(migration).stream().anyMatch(each -> each.predates(value)));
        }
        return applicable;
    }

    private List<InheritedMigration> inherited(StateMigration<?> migration) {
        return byMigration.computeIfAbsent(migration.toString(), _ -> {
            Schema former = new Manifests(codec(), environment.kinds()).formerOf(migration);
            return inherited.stream()
                    .filter(each -> each.former().equals(former))
                    .toList();
        });
    }

    private List<Form> forms(byte[] stored) {
        try {
            return WireAccess.get().forms(codec(), naming, stored);
        } catch (WireException _) {
            return onlyRoot(Reading.DAMAGED);
        }
    }

    private static List<Form> onlyRoot(String label) {
        return List.of(new Form(Form.ROOT, Collections.singletonMap(Form.ROOT, label)));
    }

    private Codec codec() {
        return environment.node().codec();
    }
}
