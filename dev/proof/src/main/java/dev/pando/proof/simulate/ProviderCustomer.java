package dev.pando.proof.simulate;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Job;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.util.List;
import java.util.stream.Stream;

/// The entity of [SimulatedJobs]. It lists the jobs that it has started, and their outcomes.
record ProviderCustomer(int id) implements Entity<ProviderCustomer.Request, ProviderCustomer.Books> {

    record Books(List<Integer> started, List<Outcome> outcomes) {}

    sealed interface Request {}

    record Start(List<Work> jobs) implements Request, Ask<ProviderCustomer, Void> {}

    /// The end of a job.
    ///
    /// @param error empty if the provider has served it
    record Outcome(Work job, String error) implements Request {}

    sealed interface Work extends Job<Outcome> {

        int number();

        @Override
        default Outcome run(String id) {
            Self.resource(Providers.class).serve(this);
            return new Outcome(this, "");
        }

        @Override
        default Outcome failed(String error) {
            return new Outcome(this, error);
        }
    }

    /// Its provider answers "later".
    record Mail(int number) implements Work {}

    /// Its provider hangs for some receivers.
    record Webhook(int number, boolean hangs) implements Work {}

    /// Its provider is down for hours.
    record Charge(int number) implements Work {}

    @Override
    public Books init() {
        return new Books(List.of(), List.of());
    }

    @Override
    public Step<Books> handle(Request request, Books books) {
        return switch (request) {
            case Start start -> {
                start.jobs().forEach(effects()::start);
                Stream<Integer> started = Stream.concat(
                        books.started().stream(), start.jobs().stream().map(Work::number));
                yield Step.reply(start, new Books(started.toList(), books.outcomes()));
            }
            case Outcome outcome ->
                Step.noReply(new Books(
                        books.started(),
                        Stream.concat(books.outcomes().stream(), Stream.of(outcome))
                                .toList()));
        };
    }
}
