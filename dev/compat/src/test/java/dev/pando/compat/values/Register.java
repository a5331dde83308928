package dev.pando.compat.values;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.core.Step;
import dev.pando.core.wire.Payload;
import java.time.DayOfWeek;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Stores a value as its state, or writes a parameter into a table.
record Register(int id) implements Entity<Register.Request, Register.Page<Register.Content>> {
    /// A parameter need not be serializable, so it does not come with the request.
    static final AtomicReference<@Nullable Object> PARAMETER = new AtomicReference<>();

    record Page<T>(List<T> items) {}

    sealed interface Result<T> {}

    record Ok<T>(T value) implements Result<T> {}

    record Content(
            String required,
            @Nullable String note,
            Result<ZoneId> zone,
            SortedSet<String> tags,
            EnumSet<DayOfWeek> days,
            Payload any) {}

    sealed interface Request {}

    record Put(Content content) implements Request, Ask<Register, Result<SortedSet<String>>> {}

    record Get() implements Request, Ask<Register, Page<Content>> {}

    record Insert(String column, int position) implements Request, Ask<Register, Boolean> {}

    @Override
    public Page<Content> init() {
        return new Page<>(List.of());
    }

    @Override
    public Step<Page<Content>> handle(Request request, Page<Content> state) {
        return switch (request) {
            case Put put -> Step.reply(put, new Ok<>(put.content().tags()), new Page<>(List.of(put.content())));
            case Get get -> Step.reply(get, state, state);
            case Insert insert -> {
                effects()
                        .write(
                                "insert into cells (register, position, " + insert.column() + ") values (?, ?, ?)",
                                id,
                                insert.position(),
                                PARAMETER.get());
                yield Step.reply(insert, true, state);
            }
        };
    }
}
