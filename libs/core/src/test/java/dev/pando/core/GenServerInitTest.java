package dev.pando.core;

import static dev.pando.tools.Failures.failsWith;
import static dev.pando.tools.Failures.reason;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.core.Account.Balance;
import dev.pando.core.Account.Deposit;
import dev.pando.core.Pliable.Ask;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// What a failed or slow `init` means for the starter, the name and the parent.
final class GenServerInitTest {

    private static final Name ADA = new Name("ada");

    @AutoClose
    private final Node node = Node.start("alpha");

    /// Fails in `init` as it is told.
    record Stillborn(Optional<ExitReason> reason) implements GenServer<Deposit, Integer> {
        @Override
        public Integer init() {
            throw reason.map(ExitException::new)
                    .map(RuntimeException.class::cast)
                    .orElseGet(() -> new IllegalStateException("no state"));
        }

        @Override
        public Step<Integer> handle(Deposit message, Integer state) {
            return Step.noReply(state);
        }
    }

    @Test
    void aFailedInitIsThrownAtTheStarterAndTheNameIsFree() {
        failsWith(ExitReason.Crash.class, () -> node.start(new Stillborn(Optional.empty()), ADA))
                .hasMessageContaining("Stillborn")
                .hasMessageContaining("no state");

        assertThat(node.whereis(ADA)).isEmpty();
        assertThat(node.start(new Account("ada"), ADA))
                .isEqualTo(node.whereis(ADA).orElseThrow());
    }

    @Test
    void aFailedInitDoesNotReachTheStarterThroughTheLinkToo() {
        Steps.run(node, () -> {
            failsWith(
                    ExitReason.Shutdown.class, () -> Self.startLink(new Stillborn(Optional.of(ExitReason.shutdown()))));
            failsWith(ExitReason.Crash.class, () -> Self.startLink(new Stillborn(Optional.empty())));
            Self.trapExits(true);
            failsWith(ExitReason.Crash.class, () -> Self.startLink(new Stillborn(Optional.empty())));

            assertThat(Self.receive(Object.class, Steps.SHORT_WAIT)).isEmpty();
        });
    }

    @Test
    void aKillDuringInitIsThrownAtTheStarter() {
        CompletableFuture<Pid> initialising = new CompletableFuture<>();
        CompletableFuture<Object> started = Steps.inBackground(() -> node.start(new Waiting(initialising)));

        node.exit(Steps.get(initialising, "init"), ExitReason.killed());

        failsWith(ExitReason.Killed.class, () -> Steps.get(started, "start"));
    }

    @Test
    void anInterruptedStarterLeavesNothingBehind() {
        CompletableFuture<Pid> initialising = new CompletableFuture<>();
        CompletableFuture<ExitReason> failed = new CompletableFuture<>();
        Thread starter = Thread.ofVirtual()
                .start(() -> failed.complete(reason(() -> node.start(new Waiting(initialising), ADA))));
        Pid child = Steps.get(initialising, "init");

        starter.interrupt();

        assertThat(Steps.get(failed, "start")).isEqualTo(ExitReason.killed());
        assertThat(node.isAlive(child)).isFalse();
        assertThat(node.whereis(ADA)).isEmpty();
    }

    /// Waits in its `init`.
    record Waiting(CompletableFuture<Pid> initialising) implements GenServer<Deposit, Integer> {
        @Override
        public Integer init() {
            initialising.complete(Self.pid());
            Self.receive(String.class);
            return 0;
        }

        @Override
        public Step<Integer> handle(Deposit message, Integer state) {
            return Step.noReply(state);
        }
    }

    @Test
    void aLinkedServerStartsUnderAName() {
        Steps.run(node, () -> {
            Pid server = Self.startLink(new Account("ada"), ADA);

            assertThat(node.whereis(ADA)).contains(server);
        });
    }

    @Test
    void startUnderATakenNameIsRefusedAndNamesTheHolder() {
        Pid holder = node.start(new Account("ada"), ADA);

        assertThatThrownBy(() -> node.start(new Account("eve"), ADA))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("ada")
                .hasMessageContaining(holder.toString());
        assertThat(node.processCount()).isEqualTo(1);
    }

    @Test
    void aServerThatMissesAResourceIsNotStarted() {
        GenServer<Deposit, Integer> needy = new GenServer<>() {
            @Override
            public List<Class<?>> resources() {
                return List.of(Account.class);
            }

            @Override
            public Integer init() {
                return 0;
            }

            @Override
            public Step<Integer> handle(Deposit message, Integer state) {
                return Step.noReply(state);
            }
        };

        assertThatThrownBy(() -> node.start(needy))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining(Account.class.getName());
        assertThat(node.processCount()).isZero();
    }

    @Test
    void aStarterThatIsKilledWhileItWaitsTakesTheChildAlong() {
        CountDownLatch inInit = new CountDownLatch(1);
        CompletableFuture<Pid> child = new CompletableFuture<>();

        Steps.run(node, () -> {
            Pid parent = Self.spawn(() -> Self.startLink(new Initialising(() -> {
                child.complete(Self.pid());
                inInit.countDown();
                Self.receive(String.class);
            })));
            Steps.await(inInit);
            Ref monitor = Self.monitor(Steps.get(child, "child"));
            Self.exit(parent, ExitReason.killed());

            assertThat(Steps.end(monitor)).isEqualTo(ExitReason.killed());
        });
    }

    @Test
    void launchNotifiesTheParentWhenTheServerServes() {
        Steps.run(node, () -> {
            Pid server = Self.launch(new Account("ada"));

            assertThat(Steps.next(Initialized.class).pid()).isEqualTo(server);
            assertThat(Self.call(server, new Balance())).isZero();
        });
    }

    @Test
    void launchReportsAFailedInitThroughTheLink() {
        Steps.runTrappingExits(node, () -> {
            Pid server = Self.launch(new Stillborn(Optional.of(ExitReason.shutdown())));

            assertThat(Steps.next(Signal.class)).isEqualTo(new Exit(server, ExitReason.shutdown()));
        });
    }

    @Test
    void anInitWhoseCallIsNotAnsweredHasFailedThoughTheServerEndedNormally() {
        Pid server = node.start(new Pliable());

        assertThatThrownBy(() ->
                        node.start(Supervisor.of(Strategy.ONE_FOR_ONE, ChildSpec.of("client", new Client(server)))))
                .isInstanceOf(ExitException.class);
    }

    /// Needs an answer of another server to start.
    record Client(Pid server) implements GenServer<Cast, Integer> {
        @Override
        public Integer init() {
            Self.call(server, new Ask((_, state) -> Step.stop(ExitReason.normal(), state)));
            return 0;
        }

        @Override
        public Step<Integer> handle(Cast message, Integer state) {
            return Step.noReply(state);
        }
    }
}
