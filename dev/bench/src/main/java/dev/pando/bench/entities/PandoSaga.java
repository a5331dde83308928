package dev.pando.bench.entities;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Job;
import dev.pando.Pando;
import dev.pando.bench.measure.Waits;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.sql.SQLException;

/// A saga as an entity. Each step is either a message to a participant and its answer, or a job that updates the
/// participant's row.
record PandoSaga(Pando pando, boolean withJobs) implements Saga {

    /// Its state is the number of steps that are done.
    record Order(long id, int caller, boolean withJobs) implements Entity<Order.Request, Integer> {
        sealed interface Request {}

        record Advance() implements Request, Ask<Order, Void> {}

        record Get() implements Request, Ask<Order, Integer> {}

        record CallService(int participant) implements Job<Advance> {
            @Override
            public Advance run(String id) throws SQLException {
                var _ = Self.resource(JdbcSaga.class).book(participant);
                return new Advance();
            }

            @Override
            public Advance failed(String error) {
                throw new IllegalStateException(error);
            }
        }

        @Override
        public Integer init() {
            return -1;
        }

        @Override
        public Step<Integer> handle(Request request, Integer done) {
            if (request instanceof Get get) {
                return Step.reply(get, done, done);
            }
            int step = done + 1;
            if (step < STEPS && withJobs) {
                effects().start(new CallService(caller * STEPS + step));
            } else if (step < STEPS) {
                effects().send(new Participant(caller * STEPS + step), new Participant.Book(this));
            }
            return Step.noReply(step);
        }
    }

    record Participant(int id) implements Entity<Participant.Book, Long> {
        record Book(Order order) implements Ask<Participant, Void> {}

        @Override
        public Long init() {
            return 0L;
        }

        @Override
        public Step<Long> handle(Book book, Long booked) {
            effects().send(book.order(), new Order.Advance());
            return Step.noReply(booked + 1);
        }
    }

    @Override
    public int run(long id, int caller) {
        var order = new Order(id, caller, withJobs);
        pando.call(order, new Order.Advance(), Waits.LIMIT);
        return pando.await(order, new Order.Get(), done -> done >= STEPS, Waits.LIMIT)
                .orElseThrow();
    }
}
