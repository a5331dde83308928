package dev.pando.bench.savina;

/// Each member pings a random member, possibly itself, and sends its next ping when the pong arrives. Meanwhile it
/// answers the pings of others.
///
/// When all members have finished, each one reports how many pings it has answered. The result is the sum of these
/// counts, each weighted with the member's number plus one.
///
/// @param pings that each member sends
public record Big(int members, int pings) implements Program {

    public static final Big MEASURED = new Big(120, 2_000);

    /// The generator from which a member draws its targets.
    public static Lehmer targets(int member) {
        return new Lehmer(member + 1);
    }

    @Override
    public long expected() {
        long sum = 0;
        for (int member = 0; member < members; member++) {
            Lehmer targets = targets(member);
            for (int ping = 0; ping < pings; ping++) {
                sum += targets.next(members) + 1;
            }
        }
        return sum;
    }
}
