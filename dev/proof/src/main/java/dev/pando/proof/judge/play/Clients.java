package dev.pando.proof.judge.play;

import static java.time.Duration.ofMillis;

import dev.pando.core.Call;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.horde.Router;
import dev.pando.proof.judge.history.Event.Confirmed;
import dev.pando.proof.judge.history.Event.Ended;
import dev.pando.proof.judge.history.Event.Failed;
import dev.pando.proof.judge.history.Event.Failure;
import dev.pando.proof.judge.history.Event.Published;
import dev.pando.proof.judge.history.Event.Sent;
import dev.pando.proof.judge.history.Event.TerminateFailed;
import dev.pando.proof.judge.history.Event.Via;
import dev.pando.proof.judge.plan.Option;
import dev.pando.proof.judge.plan.Plan;
import dev.pando.proof.judge.play.WorkerId.Role;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The requests of a run. A load balancer sends each one to an instance that serves.
final class Clients {

    /// For the requests that set a run up, which must not fail for want of time.
    static final Duration LONG_TIMEOUT = Duration.ofMinutes(5);

    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int HOT_COST_MIN = 10;
    private static final int ENDING_WORKERS = 8;
    private static final int JOBS = 4;
    private static final int FRESH_WORKERS_MAX = 40;
    private static final int RUSH_WORKERS = 10;
    private static final int RUSH_MILLIS = 3;
    private static final int BURST_MILLIS = 8_000;
    // These bound the requests after each action, and with them the real time of a run.
    private static final int BURST_REQUESTS = 16;
    private static final int HOT_REQUESTS = 80;
    private static final int FOLLOWING_REQUESTS = 10;

    /// The workers that nobody ends.
    final List<WorkerId> lasting = new ArrayList<>();
    /// The workers that a client has tried to end.
    final List<WorkerId> ended = new ArrayList<>();

    private final Deque<WorkerId> ending = new ArrayDeque<>();
    private final World world;
    private final Plan plan;
    private final RandomGenerator random;
    private long numbers;
    private double lastAction;
    private int followingRequestsLeft;
    private boolean haveArrived;
    private boolean haveLeft;

    Clients(World world) {
        this.world = world;
        this.plan = world.plan;
        this.random = world.simulation.random("clients");
    }

    /// Runs a request in a process, and returns the reason of its failure.
    static Optional<ExitReason> attempt(Runnable request) {
        try {
            request.run();
            return Optional.empty();
        } catch (ExitException e) {
            Self.checkpoint();
            return Optional.of(e.reason());
        }
    }

    /// Starts the first workers, each with one write.
    void populate() {
        lasting.addAll(ids(Role.STEADY, plan.get(Option.WORKERS)));
        if (plan.has(Option.TERMINATED) || plan.has(Option.ENDS_ITSELF)) {
            ending.addAll(ids(Role.ENDING, ENDING_WORKERS));
        }
        Instance first = world.running(Instance::serves).getFirst();
        Stream.concat(lasting.stream(), ending.stream())
                .forEach(id -> serve(first, _ -> {
                    if (plan.has(Option.THROWS)) {
                        sendBadRequest(first, id);
                    }
                    var _ = call(first, new Sent(first.at(), id.toString(), ++numbers, Via.CALL, 0, (int)
                            LONG_TIMEOUT.toMillis()));
                }));
    }

    private static List<WorkerId> ids(Role role, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> new WorkerId(role, number))
                .toList();
    }

    void arrive() {
        haveArrived = true;
        lastAction = world.now();
        if (plan.has(Option.STEPS)) {
            startAll(Role.JOB);
        }
        if (plan.has(Option.LISTENS)) {
            startAll(Role.LISTENER);
        }
        if (plan.has(Option.TRICKLE)) {
            repeat(500 + plan.longestHandlerMillis() / 2.0, () -> serve(this::request));
        }
        if (plan.has(Option.SUBSCRIBES)) {
            repeat(500, () -> serve(this::publish));
        }
        if (plan.has(Option.LOAD)) {
            hotWorkers().forEach(this::load);
        }
    }

    private void startAll(Role role) {
        ids(role, JOBS)
                .forEach(id -> serve(
                        on -> attempt(() -> on.tree.supervisorOf(id).startOrGet(on.tree.spec(id), LONG_TIMEOUT))));
    }

    /// One on each node, so that each action meets one.
    private Collection<WorkerId> hotWorkers() {
        Tree tree = world.running(Instance::serves).getFirst().tree;
        Map<Optional<NodeName>, WorkerId> byNode = new LinkedHashMap<>();
        lasting.forEach(id ->
                byNode.putIfAbsent(tree.supervisorOf(id).lookup(id.toString()).map(Pid::node), id));
        return byNode.values();
    }

    private void load(WorkerId id) {
        int handler = plan.get(Option.HANDLER);
        double meanCost = (2.0 * handler + plan.get(Option.MIXED_HANDLER, handler)) / 3 + plan.get(Option.LINKED_REPLY);
        double interval = Math.max(HOT_COST_MIN, meanCost) * 100 / plan.get(Option.LOAD);
        double requests = Math.min(HOT_REQUESTS, meanCost + BURST_REQUESTS);
        repeat(interval, () -> {
            if (world.now() < lastAction + requests * interval) {
                serve(on -> write(on, id));
            }
        });
    }

    void leave() {
        haveLeft = true;
    }

    boolean haveLeft() {
        return haveLeft;
    }

    boolean areAnswered() {
        return world.running(instance -> instance.openRequests > 0).isEmpty();
    }

    /// Raises the load for an action that is about to begin.
    void expectAction() {
        lastAction = world.now();
        if (plan.has(Option.BURSTS)) {
            followingRequestsLeft = FOLLOWING_REQUESTS;
            for (int i = 0; i < BURST_REQUESTS; i++) {
                after(Math.pow(BURST_MILLIS, random.nextDouble()) - 1, () -> serve(this::request));
            }
            world.simulation.runFor(ofMillis(random.nextInt(20)));
        }
    }

    /// Calls a worker on the node to which it has just moved.
    void follow(WorkerId id, Instance target) {
        if (lasting.contains(id) && followingRequestsLeft-- > 0) {
            after(random.nextDouble(20), () -> serve(target, on -> write(on, id)));
        }
    }

    /// The requests of a handler to another worker.
    void forward(Instance from, WorkerId to) {
        var _ = call(from, new Sent(from.at(), to.toString(), ++numbers, Via.NESTED_CALL, 0, TIMEOUT_MILLIS));
        if (plan.has(Option.CASTS)) {
            cast(from, to, 0);
        }
    }

    void feed(Instance from) {
        if (haveArrived && !haveLeft) {
            cast(from, any(lasting), cost());
        }
    }

    private void repeat(double meanMillis, Runnable action) {
        after(meanMillis * random.nextDouble(0.7, 1.3), () -> {
            action.run();
            repeat(meanMillis, action);
        });
    }

    private void after(double millis, Runnable action) {
        world.simulation.after(Duration.ofNanos((long) (millis * 1e6)), () -> {
            if (!haveLeft) {
                action.run();
            }
        });
    }

    void serve(Consumer<Instance> request) {
        List<Instance> serving = world.running(Instance::serves);
        if (!serving.isEmpty()) {
            serve(any(serving), request);
        }
    }

    void serve(Instance instance, Consumer<Instance> request) {
        if (instance.serves()) {
            instance.openRequests++;
            instance.node.spawn(() -> {
                try {
                    request.accept(instance);
                } finally {
                    instance.openRequests--;
                }
            });
        }
    }

    private void request(Instance on) {
        if (!ending.isEmpty() && oneIn(6)) {
            endWorker(on);
        } else if (plan.has(Option.THROWS) && oneIn(30)) {
            sendBadRequest(on, any(lasting));
        } else if (lasting.size() < plan.get(Option.WORKERS) + FRESH_WORKERS_MAX
                && ((plan.has(Option.NEW_IDS) && oneIn(2)) || (plan.has(Option.RUSH) && oneIn(8)))) {
            callNewWorker(on);
        } else {
            write(on, any(lasting));
        }
    }

    void callNewWorker(Instance on) {
        for (int i = 0; i < RUSH_WORKERS && plan.has(Option.RUSH); i++) {
            WorkerId id = newId();
            double delay = random.nextDouble(RUSH_MILLIS);
            world.running(Instance::serves)
                    .forEach(instance -> after(delay, () -> serve(instance, other -> write(other, id))));
        }
        write(on, newId());
    }

    private WorkerId newId() {
        lasting.add(new WorkerId(Role.FRESH, lasting.size()));
        return lasting.getLast();
    }

    private void write(Instance on, WorkerId id) {
        int cost = cost();
        if (plan.has(Option.CASTS) && oneIn(3)) {
            cast(on, id, cost);
            cast(on, id, 0);
            return;
        }
        int timeout = plan.has(Option.MARGIN) && oneIn(2)
                ? cost + plan.get(Option.LINKED_REPLY) + plan.get(Option.MARGIN)
                : plan.get(Option.TIMEOUT, TIMEOUT_MILLIS);
        Via via = plan.has(Option.LONG_POLLS) && oneIn(4) ? Via.LONG_POLL : Via.CALL;
        var sent = new Sent(on.at(), id.toString(), ++numbers, via, cost, timeout);
        boolean isConfirmed = call(on, sent);
        if (plan.has(Option.CALLS_ONCE) && (!isConfirmed || oneIn(3))) {
            Via again = isConfirmed ? Via.CALL : Via.RETRIED_CALL;
            after(
                    Math.pow(BURST_MILLIS, random.nextDouble()),
                    () -> serve(other ->
                            call(other, new Sent(other.at(), sent.worker(), sent.write(), again, cost, timeout))));
        }
    }

    private int cost() {
        return plan.get(plan.has(Option.MIXED_HANDLER) && oneIn(3) ? Option.MIXED_HANDLER : Option.HANDLER);
    }

    /// @return whether the write is confirmed
    private boolean call(Instance on, Sent sent) {
        world.record(sent);
        String id = sent.worker();
        Router<String> router = on.tree.supervisorOf(WorkerId.parse(id)).router();
        Call<Boolean> call = sent.via() == Via.LONG_POLL
                ? new Worker.LongPoll(sent.write())
                : new Worker.Write(sent.write(), sent.cost());
        Optional<ExitReason> failure = attempt(() -> {
            var _ = plan.has(Option.CALLS_ONCE)
                    ? router.callOnce("write-" + sent.write(), id, call, ofMillis(sent.timeout()))
                    : router.call(id, call, ofMillis(sent.timeout()));
        });
        failure.ifPresentOrElse(
                reason -> world.record(new Failed(on.at(), id, sent, kindOf(reason), reason.describe())),
                () -> world.record(new Confirmed(on.at(), id, sent.write())));
        return failure.isEmpty();
    }

    private static Failure kindOf(ExitReason reason) {
        return switch (reason) {
            case ExitReason.Timeout _ -> Failure.TIMEOUT;
            case ExitReason.Overloaded _ -> Failure.REFUSED;
            default -> Failure.OTHER;
        };
    }

    private void cast(Instance on, WorkerId id, int cost) {
        long write = ++numbers;
        world.record(new Sent(on.at(), id.toString(), write, Via.CAST, cost, 0));
        on.tree.supervisorOf(id).router().cast(id.toString(), new Worker.WriteLater(write, cost));
    }

    private void sendBadRequest(Instance on, WorkerId id) {
        String text =
                "!".repeat(random.nextInt(2)) + Character.toString(0x1F389).repeat(600);
        var _ = attempt(() -> on.tree.call(id, new Worker.BadRequest(text), LONG_TIMEOUT));
    }

    void endWorker(Instance on) {
        WorkerId id = ending.poll();
        if (id == null) {
            return;
        }
        ended.add(id);
        double begun = world.now();
        boolean isByItself = plan.has(Option.ENDS_ITSELF) && (!plan.has(Option.TERMINATED) || oneIn(2));
        attempt(() -> {
                    if (isByItself
                            ? on.tree.call(id, new Worker.Finish(), LONG_TIMEOUT)
                            : on.tree.supervisorOf(id).terminate(id.toString(), LONG_TIMEOUT)) {
                        world.record(new Ended(on.at(), id.toString(), begun, isByItself));
                    }
                })
                .filter(_ -> !isByItself)
                .ifPresent(
                        reason -> world.record(new TerminateFailed(on.at(), id.toString(), begun, reason.describe())));
    }

    private void publish(Instance on) {
        var published = new Published(on.at(), ++numbers, oneIn(2));
        world.record(published);
        if (published.isToGroup()) {
            on.tree.groups().broadcast(Worker.CHANNEL, new Worker.Broadcast(published.number()));
        } else {
            on.tree.channel().publish(new Worker.Broadcast(published.number()));
        }
    }

    private boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
