package dev.pando.bench.failover;

import static dev.pando.core.Step.reply;

import dev.pando.bench.measure.Waits;
import dev.pando.core.Call;
import dev.pando.core.GenServer;
import dev.pando.core.Name;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.ProcessInfo;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.horde.DistributedSupervisor;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Drives the supervisor of its node for the node that measures.
final class PandoSupervisorAgent implements GenServer<PandoSupervisorAgent.Message, Boolean> {

    static final Name NAME = new Name("supervisor-agent");

    private static final String WORKER = PandoWorker.class.getSimpleName();

    sealed interface Message {}

    /// No child is to be taken over by this node any more, until there is a new supervisor.
    record Rest() implements Message, Call<Boolean> {}

    /// Replaces the supervisor by a new one.
    record Renew(int generation) implements Message, Call<Boolean> {}

    /// Replies once this number of workers can be found, none of them on a lost node.
    record Await(int workers, Optional<NodeName> gone) implements Message, Call<Boolean> {}

    /// Asks where each worker is found.
    record Known(int workers) implements Message, Call<List<Optional<Pid>>> {}

    /// The workers that live on this node.
    record Census() implements Message, Call<List<Living>> {}

    /// This process.
    record Here() implements Message, Call<Pid> {}

    record Living(String id, Pid pid) {}

    private final PandoSupervisorNode workplace;

    PandoSupervisorAgent(PandoSupervisorNode workplace) {
        this.workplace = workplace;
    }

    @Override
    public Boolean init() {
        return true;
    }

    @Override
    public Step<Boolean> handle(Message message, Boolean state) throws InterruptedException {
        return switch (message) {
            case Rest rest -> {
                workplace.rest();
                yield reply(rest, true, state);
            }
            case Renew renew -> {
                workplace.renew(renew.generation());
                yield reply(renew, true, state);
            }
            case Await await -> {
                await(await);
                yield reply(await, true, state);
            }
            case Known known -> reply(known, known(known.workers()), state);
            case Here here -> reply(here, Self.pid(), state);
            case Census census -> reply(census, census(), state);
        };
    }

    /// Looks up each worker only until it is found, so that polling takes little from the failover.
    private void await(Await await) throws InterruptedException {
        DistributedSupervisor supervisor = workplace.supervisor();
        for (int number = 0; number < await.workers(); number++) {
            String id = PandoWorker.id(number);
            Waits.until(
                    id,
                    () -> supervisor
                            .lookup(id)
                            .filter(pid ->
                                    await.gone().filter(pid.node()::equals).isEmpty())
                            .isPresent());
        }
    }

    private List<Optional<Pid>> known(int workers) {
        DistributedSupervisor supervisor = workplace.supervisor();
        return IntStream.range(0, workers)
                .mapToObj(number -> supervisor.lookup(PandoWorker.id(number)))
                .toList();
    }

    /// By the list of all processes of the node, not by what the supervisor says of them.
    private static List<Living> census() {
        return Self.node().processes().stream()
                .filter(process -> process.label().equals(WORKER))
                .map(ProcessInfo::pid)
                .map(pid -> new Living((String) Self.node().state(pid, Waits.LIMIT), pid))
                .toList();
    }
}
