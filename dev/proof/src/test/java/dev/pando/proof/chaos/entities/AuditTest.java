package dev.pando.proof.chaos.entities;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.proof.chaos.entities.Account.Entry;
import dev.pando.proof.chaos.entities.Account.Journal;
import dev.pando.proof.chaos.entities.Account.Receipt;
import dev.pando.proof.chaos.entities.Answer.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class AuditTest {

    private static final Order DEPOSIT = new Order(1, Order.Type.DEPOSIT, 0, 10, 0);
    private static final Order TRANSFER = new Order(2, Order.Type.TRANSFER, 0, 3, 2);
    private static final Order LATER_TRANSFER = new Order(3, Order.Type.TRANSFER, 0, 4, 2);
    private static final Order HOLD = new Order(4, Order.Type.HOLD, 0, 5, 0);
    private static final Order READ = new Order(5, Order.Type.READ, 0, 0, 0);
    private static final Answer UNKNOWN = Answer.failed(Status.UNKNOWN, "timeout");

    private final List<Exchange> history = new ArrayList<>();
    private final Map<Integer, Journal> journals = new HashMap<>();
    private final List<String> rows = new ArrayList<>();

    private Answer enter(int account, Entry entry) {
        Journal journal = journals.getOrDefault(account, Journal.EMPTY).with(entry);
        journals.put(account, journal);
        return Answer.of(journal.receipt());
    }

    private Answer apply(Order order) {
        int cents = order.type().hasCredit() ? -order.cents() : order.cents();
        return enter(order.account(), new Entry(order.id(), false, cents, 0));
    }

    private void credit(Order order, long lateMillis) {
        enter(order.to(), new Entry(order.id(), true, order.cents(), lateMillis));
    }

    private void note(Order order, Answer answer, long invoked, long ended) {
        history.add(new Exchange(order, 1, answer, invoked, ended));
    }

    private Audit audit() {
        return new Audit(history, journals, rows);
    }

    private void assertFound(String text) {
        assertThat(audit().violations()).anyMatch(violation -> violation.contains(text));
    }

    @Test
    void anUnknownOutcomeMayTakeEffectLateOrNever() {
        note(LATER_TRANSFER, UNKNOWN, 0, 1);
        note(DEPOSIT, apply(DEPOSIT), 2, 3);
        apply(TRANSFER);
        note(TRANSFER, UNKNOWN, 0, 1);
        credit(TRANSFER, 0);

        assertThat(audit().violations()).isEmpty();
        assertThat(audit().isDrained()).isTrue();
        assertThat(audit().total()).isEqualTo(10);
    }

    @Test
    void aReadThatOverlapsAChangeMaySeeTheOldState() {
        note(DEPOSIT, apply(DEPOSIT), 0, 2);
        note(READ, Answer.of(Journal.EMPTY.receipt()), 1, 3);

        assertThat(audit().violations()).isEmpty();
    }

    @Test
    void aStaleReadIsNotLinearizable() {
        note(DEPOSIT, apply(DEPOSIT), 0, 1);
        note(READ, Answer.of(Journal.EMPTY.receipt()), 2, 3);

        assertFound("is stale");
    }

    @Test
    void aChangeCannotBeSeenBeforeItWasSent() {
        note(READ, apply(DEPOSIT), 0, 1);
        note(DEPOSIT, UNKNOWN, 2, 3);

        assertFound("not linearizable");
    }

    @Test
    void aReadOfAStateThatWasNotCommittedIsFound() {
        note(DEPOSIT, apply(DEPOSIT), 0, 3);
        note(READ, Answer.of(new Receipt(1, -3, TRANSFER.id())), 1, 2);

        assertFound("a state that is lost");
    }

    @Test
    void aLostChangeIsFound() {
        note(DEPOSIT, apply(DEPOSIT), 0, 1);
        journals.clear();

        assertFound("confirmed and lost");
    }

    @Test
    void aRepeatedChangeIsFound() {
        note(DEPOSIT, apply(DEPOSIT), 0, 1);
        apply(DEPOSIT);

        assertFound("applied twice");
        assertFound("the sum of all balances is 20 cents, but 10");
    }

    @Test
    void aChangeThatWasRefusedAsUnavailableMustNotTakeEffect() {
        apply(DEPOSIT);
        note(DEPOSIT, Answer.failed(Status.UNAVAILABLE, "unavailable"), 0, 1);

        assertFound("refused and applied");
    }

    @Test
    void aTransferIsCreditedExactlyOnce() {
        note(TRANSFER, apply(TRANSFER), 0, 1);
        assertThat(audit().isDrained()).isFalse();
        assertFound("the credits []");

        credit(TRANSFER, 0);
        assertThat(audit().violations()).isEmpty();

        credit(TRANSFER, 0);
        assertFound("and the credits");
    }

    @Test
    void aCreditWithoutItsDebitIsFound() {
        note(TRANSFER, UNKNOWN, 0, 1);
        credit(TRANSFER, 0);

        assertFound("the debits []");
    }

    @Test
    void theMessagesOfOneSenderArriveInOrder() {
        note(TRANSFER, apply(TRANSFER), 0, 1);
        note(LATER_TRANSFER, apply(LATER_TRANSFER), 0, 1);
        credit(LATER_TRANSFER, 0);
        credit(TRANSFER, 0);

        assertFound("overtaken");
    }

    @Test
    void aMissingOrRepeatedWriteIsFound() {
        var deposit = new Order(7, Order.Type.DEPOSIT, 1, 10, 1);
        note(deposit, apply(deposit), 0, 1);
        assertFound("balances(1,1,10) of a state is missing");

        rows.addAll(List.of("balances(1,1,10)", "entries(1,1,7)"));
        assertThat(audit().violations()).isEmpty();

        rows.add("entries(1,1,7)");
        assertFound("entries(1,1,7) matches no state");
    }

    @Test
    void aRefusalWithoutAViolatedConstraintIsFound() {
        note(new Order(7, Order.Type.REDEEM, 1, 10, 1), Answer.failed(Status.REFUSED, "duplicate"), 0, 1);

        assertFound("its voucher is free");
    }

    @Test
    void aPaymentIsCreditedExactlyOnceIfItsTransactionHasCommitted() {
        var payment = new Order(7, Order.Type.PAY, 0, 10, 0);
        note(payment, UNKNOWN, 0, 1);
        assertThat(audit().violations()).isEmpty();

        rows.add("payments(7,0)");
        assertThat(audit().isDrained()).isFalse();
        assertFound("committed and lost");

        credit(payment, 0);
        assertThat(audit().violations()).isEmpty();

        credit(payment, 0);
        assertFound("more often than it was committed");
    }

    @Test
    void anEarlyTimerIsFound() {
        note(HOLD, apply(HOLD), 0, 1);
        credit(HOLD, -1);

        assertFound("-1 ms after it was due");
    }
}
