package dev.pando.game;

import dev.pando.core.Call;
import dev.pando.core.GenServer;
import dev.pando.core.Handoff;
import dev.pando.core.Step;
import dev.pando.core.wire.WireDefault;
import dev.pando.core.wire.WireName;

/// Several builds of one worker. One wire name stands for one class in all of them.
final class Rooms {

    private Rooms() {}

    record Add(long points) implements Call<Long> {}

    @WireName("game.State")
    record Score(long score) {}

    @WireName("game.State")
    record Points(long points) {}

    interface Scoring extends GenServer<Add, Score>, Handoff.AsIs<Score> {
        @Override
        default Score init() {
            return new Score(0);
        }

        @Override
        default Step<Score> handle(Add add, Score state) {
            long sum = state.score() + add.points();
            return Step.reply(add, sum, new Score(sum));
        }
    }

    @WireName("game.Room")
    record Room() implements Scoring {}

    @WireName("game.Room")
    record WithSeats(int seats) implements Scoring {}

    @WireName("game.Hall")
    record Hall() implements Scoring {}

    @WireName("game.Room")
    record WithRenamedField(@WireDefault("1") int version) implements GenServer<Add, Points>, Handoff.AsIs<Points> {
        @Override
        public Points init() {
            return new Points(0);
        }

        @Override
        public Step<Points> handle(Add add, Points state) {
            long sum = state.points() + add.points();
            return Step.reply(add, sum, new Points(sum));
        }
    }
}
