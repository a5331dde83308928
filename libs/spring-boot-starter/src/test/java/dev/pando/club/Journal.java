package dev.pando.club;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Pando;
import dev.pando.SqlWork;
import dev.pando.core.Step;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Stores notes, and runs a test's code as the writes of a request.
record Journal(String id) implements Entity<Journal.Request, List<String>> {

    private static final Map<Journal, List<SqlWork>> WRITES = new ConcurrentHashMap<>();

    sealed interface Request {}

    record Note(String text) implements Request, Ask<Journal, Void> {}

    record Write() implements Request, Ask<Journal, Void> {}

    record Read() implements Request, Ask<Journal, List<String>> {}

    static Journal fresh() {
        return new Journal(UUID.randomUUID().toString());
    }

    /// Notes "written" in the same transaction.
    void write(Pando pando, SqlWork... writes) {
        WRITES.put(this, List.of(writes));
        try {
            pando.call(this, new Write());
        } finally {
            WRITES.remove(this);
        }
    }

    List<String> notes(Pando pando) {
        return pando.call(this, new Read());
    }

    @Override
    public List<String> init() {
        return List.of();
    }

    @Override
    public Step<List<String>> handle(Request request, List<String> notes) {
        return switch (request) {
            case Read read -> Step.reply(read, notes, notes);
            case Note note -> Step.reply(note, with(notes, note.text()));
            case Write write -> {
                Objects.requireNonNull(WRITES.get(this)).forEach(effects()::write);
                yield Step.reply(write, with(notes, "written"));
            }
        };
    }

    private static List<String> with(List<String> notes, String note) {
        return Stream.concat(notes.stream(), Stream.of(note)).toList();
    }
}
