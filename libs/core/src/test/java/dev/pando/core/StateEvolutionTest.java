package dev.pando.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.core.wire.Codec;
import dev.pando.core.wire.StateMigration;
import dev.pando.core.wire.WireName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// Durable servers of several builds, one after the other on one stored state.
final class StateEvolutionTest {

    private static final class OneState implements StateStore {
        private volatile Optional<byte[]> state = Optional.empty();

        @Override
        public Opening open(String key, Token token, Duration timeout) {
            return new Opening.Opened(state, List.of());
        }

        @Override
        public boolean write(String key, Token token, Change change, Duration timeout) {
            state = Optional.of(change.state());
            return true;
        }
    }

    record Update() implements Call<String> {}

    /// Changes its state once, and answers with the result.
    private abstract static class Server<S> implements DurableServer<Update, S> {
        private final S first;
        private final UnaryOperator<S> change;

        Server(S first, UnaryOperator<S> change) {
            this.first = first;
            this.change = change;
        }

        @Override
        public Durability durability() {
            return Durability.of("the key");
        }

        @Override
        public S init() {
            return first;
        }

        @Override
        public Step<S> handle(Update request, S state) {
            S next = change.apply(state);
            return Step.reply(request, next.toString(), next);
        }
    }

    private final OneState store = new OneState();

    private String run(Server<?> server) {
        try (Node node = Node.start("build", Protocols.of(server.getClass()), Resources.of(store))) {
            return node.call(node.start(server), new Update());
        }
    }

    @WireName("Customer")
    record Old(int orders) {}

    @WireName("Customer")
    record New(long orders, long points) {}

    @Test
    void anOlderBuildKeepsTheFieldsOfANewerOne() {
        run(new Server<New>(new New(0, 0), _ -> new New(1, 700)) {});
        run(new Server<Old>(new Old(0), old -> new Old(old.orders() + 1)) {});

        assertThat(run(new Server<New>(new New(0, 0), same -> same) {})).isEqualTo("New[orders=2, points=700]");
    }

    @Test
    void aChangeThatWouldEraseAFieldIsRefusedAndLeavesTheState() {
        run(new Server<Set<New>>(Set.of(), _ -> Set.of(new New(1, 700))) {});
        Optional<byte[]> before = store.state;

        assertThatThrownBy(() -> run(new Server<Set<Old>>(Set.of(), _ -> Set.of(new Old(2))) {}))
                .isInstanceOf(ExitException.class)
                .hasMessageContainingAll("the key", "Customer.points", "@RemovedFields");
        assertThat(store.state).isSameAs(before);
    }

    @Test
    void aMapOfRecordsIsAState() {
        run(new Server<Map<String, List<Old>>>(Map.of(), _ -> Map.of("ada", List.of(new Old(1)))) {});

        assertThat(run(new Server<Map<String, List<New>>>(Map.of(), same -> same) {}))
                .isEqualTo("{ada=[New[orders=1, points=0]]}");
    }

    @Test
    void aServerMigratesItsStateBeforeRestore() {
        run(new Server<Long>(0L, _ -> 5L) {});

        assertThat(run(new Server<New>(new New(0, 0), same -> same) {
                    @Override
                    public List<StateMigration<New>> migrations() {
                        return List.of(StateMigration.from(Long.class, orders -> new New(orders, 0)));
                    }

                    @Override
                    public New restore(New stored) {
                        return new New(stored.orders(), 10 * stored.orders());
                    }
                }))
                .isEqualTo("New[orders=5, points=50]");
    }

    @WireName("Level")
    enum OldLevel {
        PLAIN
    }

    @WireName("Level")
    enum NewLevel {
        PLAIN,
        GOLD
    }

    sealed interface OldStatus {}

    sealed interface NewStatus {}

    record Active() implements OldStatus, NewStatus {}

    record Frozen() implements NewStatus {}

    @Test
    void anUnknownEnumConstantFailsTheStartAndLeavesTheState() {
        run(new Server<NewLevel>(NewLevel.PLAIN, _ -> NewLevel.GOLD) {});

        assertUnreadable(new Server<OldLevel>(OldLevel.PLAIN, same -> same) {}, "no constant GOLD");
    }

    @Test
    void anUnknownSealedCaseFailsTheStartAndLeavesTheState() {
        run(new Server<NewStatus>(new Active(), _ -> new Frozen()) {});

        assertUnreadable(new Server<OldStatus>(new Active(), same -> same) {}, "Frozen");
    }

    private void assertUnreadable(Server<?> server, String cause) {
        Optional<byte[]> before = store.state;

        assertThatThrownBy(() -> run(server))
                .isInstanceOf(ExitException.class)
                .hasMessageContainingAll(
                        "cannot read the stored state 'the key'", cause, "Run the build that stored it");
        assertThat(store.state).isSameAs(before);
    }

    interface Roster<T> extends GenServer<Members, Set<T>>, Handoff.AsIs<Set<T>> {}

    interface Customers extends Roster<Optional<Old>> {}

    record Members() implements Call<Map<String, List<Active>>> {}

    @Test
    void theElementsOfHandoffStatesAndOfAnswersAreListed() {
        Codec codec = Protocols.of(Customers.class).codec();
        List<Object> values = List.of(Set.of(Optional.of(new Old(1))), Map.of("a", List.of(new Active())));

        assertThat(codec.decode(Object.class, codec.encode(values))).isEqualTo(values);
    }
}
