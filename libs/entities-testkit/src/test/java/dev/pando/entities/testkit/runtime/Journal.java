package dev.pando.entities.testkit.runtime;

import dev.pando.Action;
import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Job;
import dev.pando.Pando;
import dev.pando.core.ExitReason;
import dev.pando.core.Step;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// An entity that lists the texts of the requests that it has handled, so that a lost, repeated or reordered one
/// shows. Each text runs in the [World] after the effects of its request were added.
record Journal(String id) implements Entity<Journal.Request, List<String>> {

    sealed interface Request {}

    /// Answers with the new length.
    record Append(String text, List<Extra> extras) implements Request, Ask<Journal, Integer> {}

    record Read() implements Request, Ask<Journal, List<String>> {}

    record Peek() implements Request, Ask<Journal, List<String>> {
        @Override
        public boolean allowsStaleAnswer() {
            return true;
        }
    }

    /// Calls the next journal with the rest of the route, and answers with the entries of the last one.
    record Visit(List<Journal> route) implements Request, Ask<Journal, List<String>> {}

    record AppendAndStop(String text) implements Request, Ask<Journal, Integer> {}

    /// Answers with all entries.
    record AppendAndEcho(String text) implements Request, Ask<Journal, List<String>> {}

    /// The effects of an [Append].
    sealed interface Extra {}

    record Send(Journal receiver, String text) implements Extra {}

    record Increment(Room receiver) implements Extra {}

    record SetTimer(String name, Duration delay, String text) implements Extra {}

    record CancelTimer(String name) implements Extra {}

    record Publish(String text) implements Extra {}

    record Delete() implements Extra {}

    record Mail(String text) implements Extra, Action {
        @Override
        public void run(String id) {
            World.here().mails.add(new World.Mail(id, text));
            World.here().run(text);
        }
    }

    /// Its outcome names the run that has returned it.
    record Charge(String text) implements Extra, Job<Append> {
        @Override
        public Append run(String id) {
            World world = World.here();
            world.mails.add(new World.Mail(id, text));
            int run = world.runs(text) + 1;
            world.run(text);
            return append(text + " by run " + run);
        }

        @Override
        public Append failed(String error) {
            World.here().run("failed");
            return append(text + " in doubt: " + error);
        }
    }

    static Append append(String text, Extra... extras) {
        return new Append(text, List.of(extras));
    }

    @Override
    public List<String> init() {
        return List.of();
    }

    @Override
    public Step<List<String>> handle(Request request, List<String> entries) {
        return switch (request) {
            case Append append -> {
                append.extras().forEach(this::add);
                World.here().run(append.text());
                yield Step.reply(append, entries.size() + 1, with(entries, append.text()));
            }
            case Read read -> Step.reply(read, entries, entries);
            case Peek peek -> Step.reply(peek, entries, entries);
            case Visit visit -> Step.reply(visit, visit.route().isEmpty() ? entries : follow(visit.route()), entries);
            case AppendAndEcho echo -> Step.reply(echo, with(entries, echo.text()), with(entries, echo.text()));
            case AppendAndStop last ->
                Step.stop(last, entries.size() + 1, ExitReason.normal(), with(entries, last.text()));
        };
    }

    private void add(Extra extra) {
        World world = World.here();
        switch (extra) {
            case Send(Journal receiver, String text) -> effects().send(receiver, append(text));
            case Increment(Room receiver) -> effects().send(receiver, new Room.Enter());
            case SetTimer(String name, Duration delay, String text) -> effects().setTimer(name, delay, append(text));
            case CancelTimer(String name) -> effects().cancelTimer(name);
            case Publish(String text) ->
                effects().afterCommit(() -> {
                    world.run(text);
                    world.published.add(text);
                });
            case Delete _ -> effects().delete();
            case Charge charge -> effects().start(charge);
            case Mail mail -> effects().perform(mail);
        }
    }

    private static List<String> follow(List<Journal> route) {
        return Pando.current().call(route.getFirst(), new Visit(List.copyOf(route.subList(1, route.size()))));
    }

    private static List<String> with(List<String> entries, String text) {
        return Stream.concat(entries.stream(), Stream.of(text)).toList();
    }
}
