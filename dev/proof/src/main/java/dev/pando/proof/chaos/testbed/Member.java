package dev.pando.proof.chaos.testbed;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.pando.cli.Json;
import dev.pando.cli.NodeJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/// A node in a namespace, in a process that this one started and will end.
public final class Member implements AutoCloseable {

    private static final Duration ANSWER = Duration.ofSeconds(60);
    private static final long END_SECONDS = 10;
    private static final long LEAVE_SECONDS = 45;

    private final ObjectMapper mapper = Json.mapper();
    private final String name;
    private final int start;
    private final Process process;
    private final History history;
    private final AtomicLong number = new AtomicLong();
    private final Map<Long, CompletableFuture<NodeLine.Answered>> open = new ConcurrentHashMap<>();
    private final CountDownLatch heard = new CountDownLatch(1);
    private volatile boolean killed;

    /// A node does not do what it is asked, or has ended.
    public static final class SilentException extends IllegalStateException {

        private static final long serialVersionUID = 1;

        private SilentException(String message, Exception cause) {
            super(message, cause);
        }
    }

    private Member(String name, int start, Process process, History history) {
        this.name = name;
        this.start = start;
        this.process = process;
        this.history = history;
    }

    /// Starts a node with the JDK and the class path of this process. Its log goes to this process's standard
    /// error.
    ///
    /// @param flags for its JVM, besides the usual ones
    public static Member start(
            List<String> inside, NodeSettings settings, List<String> flags, String logLevel, History history)
            throws IOException {
        List<String> command = command(inside, settings, flags, logLevel);
        String name = settings.name() + "@localhost";
        history.starting(name);
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Member member = new Member(name, history.start(name), process, history);
        Thread.ofVirtual().start(member::listen);
        member.say(settings);
        return member;
    }

    /// The command line of a node, which expects its settings on standard input.
    public static List<String> command(
            List<String> inside, NodeSettings settings, List<String> flags, String logLevel) {
        List<String> jvm = NodeJvm.command(settings.name(), logLevel, "chaos-node");
        // Of two values for one flag the later one counts.
        jvm.addAll(jvm.indexOf("-cp"), flags);
        List<String> command = new ArrayList<>(inside);
        command.addAll(jvm);
        return command;
    }

    public String name() {
        return name;
    }

    private void listen() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                hear(line);
            }
        } catch (IOException e) {
            // It was killed.
        }
        open.values().forEach(asked -> asked.completeExceptionally(new IllegalStateException(name + " has ended")));
        heard.countDown();
    }

    private void hear(String line) {
        try {
            switch (mapper.readValue(line, NodeLine.class)) {
                case NodeLine.Ready ready -> history.ready(ready.nanos());
                case NodeLine.Joined joined -> history.joined(name, joined.incarnation());
                case NodeLine.Changed changed -> history.changed(name, start, changed);
                case NodeLine.Sampled sampled -> history.sampled(name, start, sampled.sample());
                case NodeLine.Noted noted -> history.noted(name, noted);
                case NodeLine.Answered answer -> {
                    CompletableFuture<NodeLine.Answered> asked = open.remove(answer.number());
                    if (asked != null) {
                        asked.complete(answer);
                    }
                }
            }
        } catch (JsonProcessingException e) {
            // Half a line is what a kill leaves.
            if (!killed) {
                history.fault(name + " said what cannot be read: " + line);
            }
        }
    }

    private synchronized void say(Object line) throws IOException {
        OutputStream input = process.getOutputStream();
        input.write((mapper.writeValueAsString(line) + "\n").getBytes(StandardCharsets.UTF_8));
        input.flush();
    }

    public TalkSnapshot ask(Request.What what) {
        return ask(what, "");
    }

    /// Asks, and waits for the answer.
    ///
    /// @throws SilentException when it does not answer in time, or has ended
    public TalkSnapshot ask(Request.What what, String peer) {
        return answer(line(what, peer, 0, List.of()), NodeLine.Answer.class).snapshot();
    }

    /// Has it claim names until it rests.
    ///
    /// @param names how many it is to hold
    /// @return how many it finds now
    public int work(int names) {
        return answer(line(Request.What.WORK, "", names, List.of()), NodeLine.Named.class)
                .snapshot()
                .count();
    }

    /// Has it leave names and children alone; a process that is stopped will when it goes on.
    public void rest() {
        tell(Request.What.REST, List.of());
    }

    public NamesSnapshot names() {
        return answer(line(Request.What.LOOK, "", 0, List.of()), NodeLine.Named.class)
                .snapshot();
    }

    /// Has it do something with children, and waits for nothing.
    public void tell(Request.What what, List<String> ids) {
        tell(line(what, "", 0, ids));
    }

    private void tell(Request ask) {
        try {
            say(ask);
        } catch (IOException e) {
            // Who has been killed does nothing.
            if (!killed) {
                throw new SilentException(name + " cannot be asked: " + e.getMessage(), e);
            }
        }
    }

    /// Has it forget what it told of children, and call some until it rests.
    ///
    /// @param children how many; 0 for none
    public void call(int children) {
        answer(line(Request.What.WORK, "", children, List.of()), NodeLine.Listed.class);
    }

    /// Waits until it has done what it was told.
    public void await() {
        answer(line(Request.What.WAIT, "", 0, List.of()), NodeLine.Listed.class);
    }

    /// Has its handlers compute on all of its processors.
    void compute(Duration time) {
        tell(line(Request.What.COMPUTE, "", (int) time.toMillis(), List.of()));
    }

    /// Has it stop in order, and waits for nothing.
    void leave() {
        tell(Request.What.LEAVE, List.of());
        killed = true;
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /// Waits for the end of its process.
    ///
    /// @return `false` when it does not end in time
    boolean awaitEnd() throws InterruptedException {
        return process.waitFor(LEAVE_SECONDS, TimeUnit.SECONDS);
    }

    public ChildrenSnapshot children() {
        return answer(line(Request.What.LOOK, "", 0, List.of()), NodeLine.Listed.class)
                .snapshot();
    }

    /// Tells how it stands in a registry whose names a majority grants.
    public GrantsSnapshot stands() {
        return stands(Request.What.LOOK, "", 0);
    }

    /// Does something with such a registry, or its names, and tells how it stands then.
    ///
    /// @param peer whom it concerns; empty when nobody
    public GrantsSnapshot stands(Request.What what, String peer, int number) {
        return answer(line(what, peer, number, List.of()), NodeLine.Stands.class)
                .snapshot();
    }

    /// Has it hold entries, besides those that it has.
    public void hold(List<String> keys, Duration within) {
        answer(line(Request.What.START, "", 0, keys), NodeLine.Counted.class, within);
    }

    public NodeLine.Counted entries(Duration within) {
        return answer(line(Request.What.LOOK, "", 0, List.of()), NodeLine.Counted.class, within);
    }

    /// The processor time that its process has taken.
    public Duration processorTime() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /// The memory that its process has in RAM, in kB.
    public long residentKilobytes() throws IOException {
        return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    private Request line(Request.What what, String peer, int names, List<String> ids) {
        return new Request(number.incrementAndGet(), what, peer, names, ids);
    }

    private <A extends NodeLine.Answered> A answer(Request ask, Class<A> type) {
        return answer(ask, type, ANSWER);
    }

    private <A extends NodeLine.Answered> A answer(Request ask, Class<A> type, Duration within) {
        CompletableFuture<NodeLine.Answered> answer = new CompletableFuture<>();
        open.put(ask.number(), answer);
        try {
            say(ask);
            return type.cast(answer.get(within.toSeconds(), TimeUnit.SECONDS));
        } catch (IOException e) {
            throw new SilentException(name + " cannot be asked: " + e.getMessage(), e);
        } catch (ExecutionException e) {
            throw new SilentException(name + " has ended before it answered", e);
        } catch (TimeoutException e) {
            throw new SilentException(name + " does not answer within " + within.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while asking " + name, e);
        } finally {
            open.remove(ask.number());
        }
    }

    /// Stops it where it stands, as a paused machine would.
    public void pause() {
        signal("STOP");
    }

    public void goOn() {
        signal("CONT");
    }

    private void signal(String signal) {
        SystemCommand.run("sh", "-c", "kill -" + signal + " " + process.pid());
    }

    /// Ends it the hard way, with SIGKILL. What it has said until then is heard, which [Process#destroyForcibly] would
    /// not see to.
    public void kill() {
        killed = true;
        process.toHandle().destroyForcibly();
    }

    @Override
    public void close() {
        kill();
        try {
            process.waitFor(END_SECONDS, TimeUnit.SECONDS);
            heard.await(END_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
