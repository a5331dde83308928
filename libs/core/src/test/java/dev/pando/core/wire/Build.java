package dev.pando.core.wire;

import java.util.List;

/// One build of a program whose state is an `S`. An anonymous subclass gives the type: `new Build<Cart>() {}`.
abstract class Build<S> {

    private final Codec codec = builder()
            .roots(TypeArguments.classesOf(getClass(), Build.class, 0).toArray(Class<?>[]::new))
            .build();
    private final StateFormat<S> format = new StateFormat<>(getClass(), Build.class, 0);

    /// Reads a state as a server does at its start.
    S read(byte[] stored) {
        return read(stored, List.of());
    }

    S read(byte[] stored, List<StateMigration<S>> migrations) {
        return format.read(codec, stored, migrations);
    }

    /// Writes the next value of the state that was read last.
    byte[] write(S state) {
        return format.write(codec, state);
    }

    /// Writes a state as a message, or as release 0.2 stores it.
    byte[] encode(S state) {
        return codec.encode(state);
    }

    /// Reads a state as a message, or as release 0.2 does.
    Object decode(byte[] frame) {
        return codec.decode(Object.class, frame);
    }

    private Codec.Builder builder() {
        Codec.Builder builder = Codec.builder();
        builder.takeArgumentsFrom(getClass());
        return builder;
    }
}
