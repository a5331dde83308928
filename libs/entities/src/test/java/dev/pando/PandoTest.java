package dev.pando;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.EntityException.Reason;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.moved.Cart;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Real nodes on SQLite, with the default settings. The rules under faults are tested in `pando-entities-testkit`.
final class PandoTest {

    record Account(String id) implements Entity<Account.Request, Long> {
        sealed interface Request {}

        record Deposit(long cents) implements Request, Ask<Account, Long> {}

        record Note(String text) implements Request, Ask<Account, Void> {}

        record TransferLater(Account to, long cents) implements Request, Ask<Account, Void> {}

        record Transfer(Account to, long cents) implements Request {}

        record Receipt(long cents) implements Action {
            @Override
            public void run(String id) {
                Self.resource(Receipts.class).sent().add(cents);
            }
        }

        @Override
        public Long init() {
            return 0L;
        }

        @Override
        public Step<Long> handle(Request request, Long balance) {
            return switch (request) {
                case Deposit deposit when deposit.cents() < 0 -> throw new IllegalArgumentException("below zero");
                case Deposit deposit -> Step.reply(deposit, balance + deposit.cents(), balance + deposit.cents());
                case Note note -> Step.reply(note, balance);
                case TransferLater later -> {
                    effects().setTimer("transfer", Duration.ofMillis(20), new Transfer(later.to(), later.cents()));
                    yield Step.reply(later, balance);
                }
                case Transfer(Account to, long cents) -> {
                    effects().send(to, new Deposit(cents));
                    effects().perform(new Receipt(cents));
                    yield Step.noReply(balance - cents);
                }
            };
        }
    }

    record Receipts(BlockingQueue<Long> sent) {}

    private static final Account ADA = new Account("ada");
    private static final Account.Deposit READ = new Account.Deposit(0);

    @TempDir
    Path folder;

    @Test
    void statesOneWayRequestsAndIdempotencyKeysSurviveARestart() {
        try (Pando pando = Pando.start(folder, Account.class)) {
            assertThat(pando.callOnce("first", ADA, new Account.Deposit(5))).isEqualTo(5);
            IntStream.range(0, 1000).forEach(_ -> pando.send(ADA, new Account.Deposit(1)));
        }
        try (Pando pando = Pando.start(folder, Account.class)) {
            assertThat(pando.callOnce("first", ADA, new Account.Deposit(5))).isEqualTo(5);
            assertThat(pando.call(ADA, READ)).isEqualTo(1005);
        }
    }

    @Test
    @SuppressWarnings("NullAway") // passes null on purpose
    void nodesOnOneFolderShareTheirEntitiesAndRefuseBadRequestsAlike() {
        List<Account> accounts =
                IntStream.range(0, 40).mapToObj(i -> new Account("a" + i)).toList();
        try (Pando first = Pando.start(folder, Account.class)) {
            try (Pando second = Pando.start(folder, Account.class)) {
                for (Account account : accounts) {
                    assertThat(first.call(account, new Account.Deposit(1))).isEqualTo(1);
                    assertThat(second.callAsync(account, new Account.Deposit(1)).join())
                            .isEqualTo(2);
                }
                assertThat(second.runtime().activeByKind().get("Account")).isBetween(1L, 39L);
                for (Pando node : List.of(first, second)) {
                    assertFails(() -> node.call(ADA, new Account.Note(null)), Reason.REJECTED, "ada", "text", "null");
                    assertFails(() -> node.call(new Account(null), READ), Reason.REJECTED, "'id'", "null");
                    assertFails(
                            () -> node.call(ADA, new Account.Deposit(-1)),
                            Reason.FAILED,
                            "ada",
                            "Deposit",
                            "below zero");
                }
            }
            assertThat(accounts).allMatch(account -> first.call(account, READ) == 2);
        }
    }

    @Test
    void aNodeThatHasStartedPlacesShardsTogetherWithItsPeers() {
        try (Pando first = Pando.start(folder, Account.class);
                Pando second = Pando.start(folder, Account.class)) {
            assertThat(second.runtime()
                            .inspector()
                            .supervisors()
                            .getFirst()
                            .members(Duration.ofSeconds(30))
                            .active())
                    .contains(first.node().name());
        }
    }

    @Test
    void anyTextIsAnIdAndIsListedUntilItIsDeleted() {
        List<Account> accounts = List.of("", "a/b", "a%002fb", "nul\0", "\ud800", "Ünï 🌳", "'; --").stream()
                .map(Account::new)
                .toList();
        try (Pando pando = Pando.start(folder, Account.class)) {
            accounts.forEach(account ->
                    assertThat(pando.call(account, new Account.Deposit(1))).isEqualTo(1));
            assertThat(pando.call(ADA, new Account.Note("changes nothing"))).isNull();

            assertThat(pando.ids(Account.class)).containsExactlyInAnyOrderElementsOf(accounts);
            assertThat(pando.ids(Account.class, Optional.of(new Account("")), 2))
                    .hasSize(2);
            assertThat(accounts).allMatch(pando::delete);
            assertThat(pando.delete(ADA)).isFalse();
            assertThat(pando.ids(Account.class)).isEmpty();
        }
    }

    @Test
    void aTimerSendsAMessageAndPerformsAnAction() throws InterruptedException {
        Receipts receipts = new Receipts(new LinkedBlockingQueue<>());
        try (Pando pando = Pando.start(folder, Account.class)) {
            pando.addResource(receipts);
            pando.call(ADA, new Account.TransferLater(ADA, 7));

            assertThat(receipts.sent().poll(30, TimeUnit.SECONDS)).isEqualTo(7);
            assertThat(pando.call(ADA, READ)).isZero();
        }
    }

    @Test
    void anEntityThatMovesToAnotherPackageKeepsItsStateAndItsAnswers() {
        try (Pando pando = Pando.start(folder, dev.pando.former.Cart.class)) {
            pando.callOnce("first", new dev.pando.former.Cart("ada"), new dev.pando.former.Cart.Add());
        }
        try (Pando pando = Pando.start(folder, Cart.class)) {
            Cart.Item item = new Cart.Item(Cart.Size.SMALL);
            assertThat(pando.call(new Cart("ada"), new Cart.Add())).containsExactly(item, item);
            assertThat(pando.callOnce("first", new Cart("ada"), new Cart.Add())).containsExactly(item);
        }
        assertThatThrownBy(() -> Pando.start(folder, Cart.class, dev.pando.former.Cart.class))
                .hasMessageContaining("would both be stored as 'Cart'");
    }

    @Test
    void aNodeWithAnotherNumberOfShardsIsRefused() {
        Pando closed = Pando.builder(Account.class).shards(8).start(folder);
        closed.close();

        assertThatThrownBy(() -> Pando.start(folder, Account.class)).hasMessageContaining("set shards(8)");
        assertFails(() -> closed.call(ADA, READ), Reason.UNAVAILABLE, "closed");
    }

    private static void assertFails(Runnable call, Reason reason, String... words) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        EntityException.class, e -> assertThat(e.reason()).isEqualTo(reason))
                .hasMessageContainingAll(words);
    }
}
