package dev.pando.sql;

import dev.pando.core.StateStore;
import dev.pando.core.StateStore.Opening;
import dev.pando.core.Token;
import java.util.List;

/// What a durable server wants of the database.
sealed interface StateRequest {

    String key();

    Token token();

    /// Reads the state, and shuts out holders of lower tokens.
    record Open(String key, Token token) implements StateRequest {}

    record Write(String key, Token token, StateStore.Change change, List<StateStore.Effect> effects)
            implements StateRequest {}

    /// What the server is told.
    sealed interface Outcome {

        record Opened(Opening.Opened content) implements Outcome {}

        record Written() implements Outcome {}

        record Refused(Token highest) implements Outcome {}
    }
}
