package dev.pando.proof.judge.play;

import static java.time.Duration.ofMillis;

import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.Self;
import dev.pando.core.Step;

/// A local server of the application, which runs code as it starts and as it stops.
record Service(Runnable onStart, Runnable onStop) implements GenServer<Service.Message, Boolean> {

    sealed interface Message {}

    record Ping() implements Message, Call<Boolean> {}

    /// A job of a subscriber.
    record Work(int millis) implements Message, Cast {}

    record Fail() implements Message, Cast {}

    static ChildSpec of(String id, Runnable onStart) {
        return of(id, onStart, () -> {});
    }

    static ChildSpec of(String id, Runnable onStart, Runnable onStop) {
        return ChildSpec.of(id, new Service(onStart, onStop));
    }

    @Override
    public Boolean init() {
        onStart.run();
        return true;
    }

    @Override
    public Step<Boolean> handle(Message message, Boolean state) {
        return switch (message) {
            case Ping ping -> Step.reply(ping, true, state);
            case Fail _ -> throw new IllegalStateException("a bug");
            case Work(int millis) -> {
                Instance.here().tree.backlog--;
                Self.sleep(ofMillis(millis));
                yield Step.noReply(state);
            }
        };
    }

    @Override
    public void terminate(ExitReason reason, Boolean state) {
        onStop.run();
    }
}
