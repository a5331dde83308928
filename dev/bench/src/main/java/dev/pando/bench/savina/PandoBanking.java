package dev.pando.bench.savina;

import dev.pando.bench.measure.Waits;
import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.util.List;
import java.util.stream.IntStream;

/// [Banking] with a server for each account. A deposit is a blocking call.
final class PandoBanking {

    private sealed interface Message {}

    private record Transfer(Pid target, long amount) implements Message, Cast {}

    private record Deposit(long amount) implements Message, Call<Void> {}

    private record Close() implements Message, Cast {}

    private record Transferred() {}

    private record Closed(int account, long balance) {}

    private record Account(int number, Pid teller) implements GenServer<Message, Long> {

        @Override
        public Long init() {
            return 0L;
        }

        @Override
        public Step<Long> handle(Message message, Long balance) {
            return switch (message) {
                case Transfer(Pid target, long amount) -> {
                    Self.call(target, new Deposit(amount), Waits.LIMIT);
                    Self.send(teller, new Transferred());
                    yield Step.noReply(balance - amount);
                }
                case Deposit deposit -> Step.reply(deposit, balance + deposit.amount());
                case Close _ -> {
                    Self.send(teller, new Closed(number, balance));
                    yield Step.stop(ExitReason.normal(), balance);
                }
            };
        }
    }

    static long run(Banking banking) {
        Pid teller = Self.pid();
        List<Pid> accounts = IntStream.range(0, banking.accounts())
                .mapToObj(number -> Self.startLink(new Account(number, teller)))
                .toList();
        banking.order((source, target, amount) ->
                Self.cast(accounts.get(source), new Transfer(accounts.get(target), amount)));
        for (int i = 0; i < banking.transfers(); i++) {
            Self.receive(Transferred.class);
        }
        accounts.forEach(account -> Self.cast(account, new Close()));
        long sum = 0;
        for (int i = 0; i < accounts.size(); i++) {
            Closed closed = Self.receive(Closed.class);
            sum += (closed.account() + 1) * closed.balance();
        }
        return sum;
    }

    private PandoBanking() {}
}
