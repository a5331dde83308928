package dev.pando.bench.savina;

import java.util.function.IntConsumer;

/// Dining philosophers with an arbitrator. A philosopher asks for both forks, waits for the grant, and returns them.
/// The result is the number of meals that the arbitrator has granted.
///
/// In Savina the arbitrator denies a request and the philosopher asks again, so the scheduler decides how many
/// messages a run has. Here the arbitrator defers the grant, and each meal takes three messages.
///
/// @param seats at least two
/// @param meals of each philosopher
public record Philosophers(int seats, int meals) implements Program {

    public static final Philosophers MEASURED = new Philosophers(20, 10_000);

    @Override
    public long expected() {
        return (long) seats * meals;
    }

    /// The arbitrator's state. A philosopher may eat while neither neighbour does.
    public static final class Table {

        private final boolean[] hungry;
        private final boolean[] eating;
        private final IntConsumer grant;
        private long granted;

        /// @param grant is called with each seat that gets its forks
        public Table(int seats, IntConsumer grant) {
            this.hungry = new boolean[seats];
            this.eating = new boolean[seats];
            this.grant = grant;
        }

        public void request(int seat) {
            hungry[seat] = true;
            offer(seat);
        }

        public void release(int seat) {
            eating[seat] = false;
            offer(left(seat));
            offer(right(seat));
        }

        public long granted() {
            return granted;
        }

        private void offer(int seat) {
            if (hungry[seat] && !eating[left(seat)] && !eating[right(seat)]) {
                hungry[seat] = false;
                eating[seat] = true;
                granted++;
                grant.accept(seat);
            }
        }

        private int left(int seat) {
            return right(seat + hungry.length - 2);
        }

        private int right(int seat) {
            return (seat + 1) % hungry.length;
        }
    }
}
