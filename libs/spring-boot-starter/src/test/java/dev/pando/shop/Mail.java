package dev.pando.shop;

import dev.pando.Action;
import dev.pando.core.Self;

/// Declared outside of its entity, so only scanning finds it.
record Mail(String text) implements Action {
    @Override
    public void run(String id) {
        Self.resource(Mailer.class).send(text);
    }
}
