package dev.pando.cluster.internal.jgroups;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jgroups.util.ThreadFactory;
import org.jgroups.util.TimeScheduler;

/// JGroups' timer in virtual time: all tasks run in the thread that lets time pass.
final class VirtualTimer implements TimeScheduler {

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::nanos).thenComparingLong(Task::number));
    private long now;
    private long numbers;

    private record Task(long nanos, long number, CompletableFuture<Void> end, Runnable work) {}

    long nanos() {
        return now;
    }

    /// Lets time pass.
    void pass(Duration time) {
        long until = now + time.toNanos();
        while (!tasks.isEmpty() && tasks.peek().nanos() <= until) {
            Task next = tasks.remove();
            now = next.nanos();
            if (!next.end().isDone()) {
                next.work().run();
            }
        }
        now = until;
    }

    private Future<?> repeat(Runnable command, long firstNanos, LongSupplier pauseNanos) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        add(firstNanos, end, new Runnable() {
            @Override
            public void run() {
                command.run();
                add(pauseNanos.getAsLong(), end, this);
            }
        });
        return end;
    }

    private void add(long delayNanos, CompletableFuture<Void> end, Runnable work) {
        tasks.add(new Task(now + delayNanos, numbers++, end, work));
    }

    @Override
    public void execute(Runnable command, boolean canBlock) {
        add(0, new CompletableFuture<>(), command);
    }

    @Override
    public Future<?> schedule(Runnable command, long delay, TimeUnit unit, boolean canBlock) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        add(unit.toNanos(delay), end, command);
        return end;
    }

    @Override
    public Future<?> scheduleWithFixedDelay(Runnable command, long first, long delay, TimeUnit unit, boolean canBlock) {
        return repeat(command, unit.toNanos(first), () -> unit.toNanos(delay));
    }

    @Override
    public Future<?> scheduleAtFixedRate(Runnable command, long first, long period, TimeUnit unit, boolean canBlock) {
        return scheduleWithFixedDelay(command, first, period, unit, canBlock);
    }

    @Override
    public Future<?> scheduleWithDynamicInterval(TimeScheduler.Task task, boolean canBlock) {
        LongSupplier pause = () -> TimeUnit.MILLISECONDS.toNanos(task.nextInterval());
        return repeat(task, pause.getAsLong(), pause);
    }

    @Override
    public void setThreadFactory(ThreadFactory factory) {}

    @Override
    public String dumpTimerTasks() {
        return tasks.toString();
    }

    @Override
    public void removeCancelledTasks() {}

    @Override
    public int getMinThreads() {
        return 0;
    }

    @Override
    public void setMinThreads(int size) {}

    @Override
    public int getMaxThreads() {
        return 0;
    }

    @Override
    public void setMaxThreads(int size) {}

    @Override
    public long getKeepAliveTime() {
        return 0;
    }

    @Override
    public void setKeepAliveTime(long time) {}

    @Override
    public int getCurrentThreads() {
        return 0;
    }

    @Override
    public boolean getNonBlockingTaskHandling() {
        return false;
    }

    @Override
    public void setNonBlockingTaskHandling(boolean nonBlocking) {}

    @Override
    public int size() {
        return tasks.size();
    }

    @Override
    public void start() {}

    @Override
    public void stop() {}

    @Override
    public boolean isShutdown() {
        return false;
    }
}
