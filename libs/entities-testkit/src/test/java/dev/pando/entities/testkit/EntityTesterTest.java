package dev.pando.entities.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Job;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.core.wire.WireException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

final class EntityTesterTest {

    private final EntityTester<Cart, Cart.Request, Cart.State> cart = EntityTester.of(new Cart("ada"));

    record Faulty(int id) implements Entity<Faulty.Do, List<String>> {

        record Do(String what) implements Ask<Faulty, String> {}

        @Override
        public List<String> init() {
            return List.of();
        }

        @Override
        public Step<List<String>> handle(Do request, List<String> state) {
            return switch (request.what()) {
                case "null in the state" -> Step.reply(request, "", Arrays.asList(new String[1]));
                case "lambda as action" -> {
                    effects().perform(_ -> {});
                    yield Step.reply(request, "", state);
                }
                case "change in place" -> Step.reply(request, String.valueOf(state.add("tea")), state);
                case "resource" -> Step.reply(request, Self.resource(String.class), state);
                default -> Step.noReply(state);
            };
        }
    }

    @Test
    void aCommonMistakeInAHandlerFailsWithItsRemedy() {
        var faulty = EntityTester.of(new Faulty(1));

        assertThatThrownBy(() -> faulty.call(new Faulty.Do("change in place"))).hasMessageContaining("Change a copy");
        assertThatThrownBy(() -> faulty.call(new Faulty.Do("lambda as action")))
                .hasMessageStartingWith("a lambda or anonymous class in");
        assertThatThrownBy(() -> faulty.call(new Faulty.Do("resource"))).hasMessageContaining("withResource");
    }

    @Test
    void returnsTheAnswerTheStateAndTheEffects() {
        assertThat(cart.exists()).isFalse();
        assertThat(cart.call(new Cart.Add("tea"))).isEqualTo(1);
        assertThat(cart.timers())
                .containsEntry(
                        "reminder", new EntityTester.Timer(cart.now().plus(Cart.REMINDER_DELAY), new Cart.Remind()));

        assertThat(cart.call(new Cart.CheckOut())).isNull();

        assertThat(cart.state()).isEqualTo(new Cart.Ordered());
        assertThat(cart.messages())
                .containsExactly(new EntityTester.Message(new Cart.Stock("tea"), new Cart.Stock.Take()));
        assertThat(cart.actions()).containsExactly(new Cart.Mail("ordered"));
        assertThat(cart.publications()).containsExactly(new EntityTester.Publication("orders", "ada"));
        assertThat(cart.timers()).isEmpty();
    }

    @Test
    void firesEachTimerAtItsDueTime() {
        cart.call(new Cart.Add("tea"));

        cart.advance(Cart.EXPIRY.minusSeconds(1));
        assertThat(cart.actions()).containsExactly(new Cart.Mail("reminder at 2026-01-01T01:00:00Z"));
        assertThat(cart.timers()).containsOnlyKeys(EntityTester.STATE_TIMEOUT);
        cart.advance(Duration.ofSeconds(1));

        assertThat(cart.exists()).isFalse();
        assertThat(cart.state()).isEqualTo(new Cart.Open(List.of()));
    }

    @Test
    void startsFromAGivenState() {
        var filled = EntityTester.of(new Cart("bob")).withState(new Cart.Open(List.of("tea")));

        assertThat(filled.call(new Cart.Add("milk"))).isEqualTo(2);
        filled.send(new Cart.Expire());

        assertThat(filled.exists()).isFalse();
        assertThat(filled.timers()).isEmpty();
    }

    @Test
    void aHandlerThatThrowsChangesNothing() {
        assertThatThrownBy(() -> cart.call(new Cart.Add(""))).hasMessage("an item needs a name");

        assertThat(cart.exists()).isFalse();
        assertThat(cart.timers()).isEmpty();
    }

    @Test
    void findsWhatIsNotSerializableAndAMissingAnswer() {
        var faulty = EntityTester.of(new Faulty(1));

        assertThatThrownBy(() -> faulty.call(new Faulty.Do("null in the state")))
                .isInstanceOf(WireException.class);
        assertThatThrownBy(() -> faulty.call(new Faulty.Do("lambda as action"))).isInstanceOf(WireException.class);
        assertThatThrownBy(() -> faulty.call(new Faulty.Do("nothing"))).hasMessageContaining("not answered");
    }

    record Invoice(int id) implements Entity<Invoice.SetStatus, String> {
        record SetStatus(String status) {}

        record Charge(long cents) implements Job<SetStatus> {
            @Override
            public SetStatus run(String id) {
                throw new AssertionError("a unit test runs no job");
            }

            @Override
            public SetStatus failed(String error) {
                return new SetStatus(error);
            }
        }

        @Override
        public String init() {
            return "";
        }

        @Override
        public Step<String> handle(SetStatus change, String status) {
            if (change.status().equals("due")) {
                effects().start(new Charge(5));
            }
            return Step.noReply(change.status());
        }
    }

    @Test
    void aTestSeesEachJobAndGivesItOneOutcome() {
        var invoice = EntityTester.of(new Invoice(1));
        var charge = new Invoice.Charge(5);
        invoice.send(new Invoice.SetStatus("due"));
        invoice.complete(charge, new Invoice.SetStatus("due"));
        assertThat(invoice.jobs()).containsExactly(charge);

        invoice.fail(charge, "timeout");

        assertThat(invoice.state()).isEqualTo("timeout");
        assertThatThrownBy(() -> invoice.fail(charge, "again")).hasMessageContaining("not among the open jobs");
    }
}
