package dev.pando.bench.savina;

import java.util.List;

/// Creatures go to a mall to meet. The mall forwards every second request to the creature that waits there. This
/// creature computes the new colour of both and sends it to its partner, and both return to the mall.
///
/// After the last meeting the mall answers each request by stopping the creature, which reports its meetings. The
/// result is their sum.
///
/// @param creatures at least two
public record Chameneos(int creatures, int meetings) implements Program {

    public static final Chameneos MEASURED = new Chameneos(100, 200_000);

    @Override
    public long expected() {
        return 2L * meetings;
    }

    /// The state of a creature, which each meeting can change.
    public enum Colour {
        BLUE,
        RED,
        YELLOW;

        private static final List<Colour> ALL = List.of(values());

        public static Colour initial(int creature) {
            return ALL.get(creature % ALL.size());
        }

        /// Equal colours stay, and different ones become the third.
        public Colour complement(Colour other) {
            if (this == other) {
                return this;
            }
            if (this != BLUE && other != BLUE) {
                return BLUE;
            }
            return this != RED && other != RED ? RED : YELLOW;
        }
    }
}
