package dev.pando.compat.refactoring;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Job;
import dev.pando.compat.refactoring.Declaration.Role;
import dev.pando.compat.refactoring.Schema.Migration;
import dev.pando.core.Call;
import dev.pando.core.Step;
import dev.pando.core.wire.StateMigration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// The behaviour of one build. Each message changes the state at random, and a call also leaves messages, timers and
/// jobs. The [Oracle] sees every value on its way in and out.
record Handlers(Build build, Oracle oracle, Backlog backlog, long seed) implements Callbacks {

    @Override
    public Object init(Entity<?, ?> entity) {
        Declaration state = build.schema().only(kindOf(entity), Role.STATE);
        return toObject(generator(Oracle.INITIAL).create(state).withSerial(Oracle.INITIAL));
    }

    @Override
    @SuppressWarnings("unchecked") // the generated types are known only at run time
    public Step<Object> handle(Entity<?, ?> entity, Object message, Object state) {
        Address address = build.addressOf(entity);
        Content before = oracle.read(build, build.schema().only(address.kind(), Role.STATE), state);
        Optional<Declaration> type = build.declarationOf(message);
        boolean isPeek = type.isEmpty();
        if (isPeek) {
            return Step.reply((Call<Long>) message, before.serial(), state);
        }
        long serial = oracle.read(build, type.get(), message).serial();
        backlog.requireDue(serial);

        ContentGenerator generator = generator(serial);
        Content after = oracle.writeState(build, generator.update(before), before.serial());
        boolean isRequest = type.get().role() == Role.REQUEST;
        List<Oracle.Item> items =
                isRequest && !backlog.isItem(serial) ? leaveItems(entity, address, generator) : List.of();
        var turn = new Oracle.Turn(address, before.serial(), after.serial(), serial, items);
        if (!isRequest) {
            oracle.ran(turn, OptionalLong.empty());
            return Step.noReply(toObject(after));
        }
        Content answer = oracle.write(build, generator.create(build.schema().only(address.kind(), Role.ANSWER)));
        oracle.ran(turn, OptionalLong.of(answer.serial()));
        return Step.reply((Call<Object>) message, toObject(answer), toObject(after));
    }

    @SuppressWarnings("unchecked") // as above
    private List<Oracle.Item> leaveItems(Entity<?, ?> entity, Address self, ContentGenerator generator) {
        var effects = ((Entity<Object, ?>) entity).effects();
        Dice dice = generator.dice();
        Address other = dice.pick(Address.all(build.schema()).stream()
                .filter(address -> !address.sleeps())
                .toList());
        List<Oracle.Item> items = new ArrayList<>();
        for (Role role : List.of(Role.REQUEST, Role.TIMER, Role.JOB)) {
            Address receiver = role == Role.REQUEST ? other : self;
            Declaration type = dice.pick(build.schema().all(receiver.kind(), role));
            if (!dice.oneIn(3) || !oracle.isInUse(type.id())) {
                continue;
            }
            Content item = oracle.write(build, generator.create(type));
            // The back-off of a message grows with each attempt, so a long wait would be slow on real nodes.
            int rounds = dice.between(0, role == Role.REQUEST ? 2 : Backlog.MAX_ROUNDS);
            backlog.hold(item.serial(), role == Role.TIMER ? 0 : rounds);
            switch (role) {
                case TIMER -> effects.setTimer("timer " + item.serial(), backlog.timerDelay(rounds), toObject(item));
                case JOB -> effects.start((Job<?>) toObject(item));
                default -> effects.send(build.entity(receiver), (Ask<Entity<?, ?>, ?>) toObject(item));
            }
            items.add(new Oracle.Item(item.serial(), role, receiver));
        }
        return items;
    }

    @Override
    public Object run(Job<?> job) {
        Declaration type = build.declarationOf(job).orElseThrow();
        long serial = oracle.read(build, type, job).serial();
        backlog.requireDue(serial);
        Content outcome = generator(serial).create(build.schema().only(type.kind(), Role.OUTCOME));
        return toObject(oracle.writeOutcome(build, outcome, serial));
    }

    @Override
    public List<StateMigration<Object>> migrations(Entity<?, ?> entity, boolean ofState) {
        int kind = kindOf(entity);
        return build.schema().migrationsOf(kind).stream()
                .filter(migration -> (build.schema().get(migration.root()).role() == Role.STATE) == ofState)
                .map(migration -> converter(kind, migration))
                .toList();
    }

    private StateMigration<Object> converter(int kind, Migration migration) {
        var former =
                new Binding(migration.former(), type -> build.nested(kind, Sources.formerName(migration, type)), build);
        return StateMigration.from(
                build.nested(kind, Sources.formerName(migration)),
                value -> toObject(former.toContent(migration.root(), value)));
    }

    private int kindOf(Entity<?, ?> entity) {
        return build.declarationOf(entity).orElseThrow().id();
    }

    private ContentGenerator generator(long serial) {
        return new ContentGenerator(build.schema(), new Dice((seed << Integer.SIZE) + serial));
    }

    private Object toObject(Content content) {
        return build.binding().toObject(content);
    }
}
