package dev.pando.horde.internal.supervisor;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.NodeDown;
import dev.pando.cluster.NodeUp;
import dev.pando.cluster.Succession;
import dev.pando.core.ChildSpec;
import dev.pando.core.Down;
import dev.pando.core.Exit;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.HandOver;
import dev.pando.core.Initialized;
import dev.pando.core.Name;
import dev.pando.core.Notice;
import dev.pando.core.Passivation;
import dev.pando.core.Pid;
import dev.pando.core.Registration;
import dev.pando.core.Signal;
import dev.pando.core.Step;
import dev.pando.core.Via;
import dev.pando.core.internal.lifecycle.Join;
import dev.pando.core.internal.server.WorkerNotice;
import dev.pando.horde.SupervisorOptions;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// The process of a distributed supervisor on one node: passes messages and signals to its [SupervisorState].
///
/// @param name the registered name of the supervisor's server on every node
/// @param specOf the function from id to spec, if the supervisor has one
public record Server(
        Cluster cluster,
        Name name,
        SupervisorOptions options,
        Optional<Function<String, ChildSpec>> specOf,
        ChildDirectory directory,
        Gateways gateways,
        ChildNames names,
        Succession succession)
        implements GenServer<SupervisorProtocol, SupervisorState>, HandOver.NameArbiter, Join.Participant {

    @Override
    public Registration taken(Pid child, Via wanted, Pid holder, Supplier<Registration> claim) {
        return names.taken(child, wanted, holder, claim);
    }

    @Override
    public SupervisorState init() {
        return succession.begin(() -> {
            SupervisorState state = new SupervisorState(cluster, name, options, specOf, directory, gateways, names);
            state.start();
            return state;
        });
    }

    @Override
    public Step<SupervisorState> handle(SupervisorProtocol message, SupervisorState state) {
        succession.step(() -> {
            state.handle(message);
            state.afterMessage();
        });
        return Step.noReply(state);
    }

    @Override
    public Step<SupervisorState> handleInfo(Signal signal, SupervisorState state) {
        succession.step(() -> {
            switch (signal) {
                case Initialized(Pid pid) -> state.initialized(pid);
                case Exit(Pid pid, ExitReason reason) -> state.ended(pid, reason);
                case Down down -> state.down(down);
                case NodeUp up -> state.nodeUp(up);
                case NodeDown down -> state.arrivals().nodeDown(down.node());
                case Arrivals.Due _ -> state.arrivals().release();
                case SupervisorState.IntroductionDue _ -> state.introduce();
                case GracefulShutdown.NodeDrains drains -> state.nodeDrains(drains);
                case HandOver.Suspended suspended -> state.suspended(suspended);
                case Moves.ExportsDue due -> state.moves().exportsDue(due);
                case Moves.FlowTimer timer -> state.moves().timedOut(timer);
                case Outbox.Due _ -> state.outbox().due();
                case Outbox.Unsent unsent -> state.unsent(unsent);
                case Slices.Next next -> next.run();
                case IdleChildren.Due _ -> state.checkIdle();
                case PausedChildren.Expired expired -> state.expired(expired);
                case Passivation.Answer answer -> state.answered(answer);
                case WorkerNotice notice -> state.noticed(notice);
                case Notice _ -> {}
            }
            state.afterMessage();
        });
        return Step.noReply(state);
    }

    @Override
    public void terminate(ExitReason reason, SupervisorState state) {
        succession.step(() -> {
            state.stopAll();
        });
    }
}
