package dev.pando.horde.internal.supervisor.replication;

import dev.pando.core.Cast;
import dev.pando.core.ExitReason;
import dev.pando.core.Pid;
import dev.pando.core.wire.WireException;
import java.util.function.Function;

/// Sends another node the reason for a refusal. A reason that is not serializable is sent as text.
public final class Refusal {

    private static final int TEXT_MAX = 1000;

    public static void send(Outbox outbox, Pid to, ExitReason reason, Function<ExitReason, Cast> message) {
        try {
            outbox.sendNow(to, message.apply(reason));
        } catch (WireException e) {
            String text = reason.toString();
            outbox.sendNow(
                    to, message.apply(ExitReason.Other.of(text.substring(0, Math.min(text.length(), TEXT_MAX)))));
        }
    }

    private Refusal() {}
}
