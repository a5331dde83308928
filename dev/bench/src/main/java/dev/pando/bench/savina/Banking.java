package dev.pando.bench.savina;

/// A teller orders all transfers at once. The source account sends the deposit to the target account, and handles no
/// other message until the target confirms. Then it notifies the teller.
///
/// Accounts start at zero and may be overdrawn. The result is the sum of the balances, each weighted with the
/// account's number plus one.
public record Banking(int accounts, int transfers) implements Program {

    public static final Banking MEASURED = new Banking(1_000, 50_000);

    private static final int AMOUNT_MAX = 1_000;

    /// Receives the transfers of a run.
    @FunctionalInterface
    public interface Orders {
        void transfer(int source, int target, long amount);
    }

    /// Draws the transfers. A source has a lower number than its target, so waiting accounts cannot deadlock.
    public void order(Orders orders) {
        Lehmer random = new Lehmer(1);
        for (int i = 0; i < transfers; i++) {
            int source = random.next(accounts - 1);
            int target = source + 1 + random.next(accounts - 1 - source);
            orders.transfer(source, target, 1 + random.next(AMOUNT_MAX));
        }
    }

    @Override
    public long expected() {
        long[] sum = {0};
        order((source, target, amount) -> sum[0] += amount * (target - source));
        return sum[0];
    }
}
