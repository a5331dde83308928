package dev.pando.entities.internal.commit;

import dev.pando.core.Notice;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/// The shards of this node that have asked for a token. It keeps them in step with those that the node holds in the
/// database. Only the [Committer] uses it.
final class LocalShards {

    private final IntConsumer release;
    private final Map<Integer, Pid> shards = new TreeMap<>();
    private final Map<Pid, Integer> monitored = new HashMap<>();
    private final Map<Integer, Long> acquiredNanos = new TreeMap<>();

    /// @param release frees a shard in the database
    LocalShards(IntConsumer release) {
        this.release = release;
    }

    void acquiring(int shard, Pid process) {
        shards.put(shard, process);
        acquiredNanos.remove(shard);
        if (monitored.put(process, shard) == null) {
            var _ = Self.monitor(process);
        }
    }

    void acquired(int shard, Pid process, long nowNanos) {
        if (process.equals(shards.get(shard))) {
            acquiredNanos.put(shard, nowNanos);
        }
    }

    void ended(Pid process) {
        Integer shard = monitored.remove(process);
        if (shard != null && shards.remove(shard, process)) {
            acquiredNanos.remove(shard);
            release.accept(shard);
        }
    }

    void sendToAll(Notice notice) {
        shards.values().forEach(shard -> Self.send(shard, notice));
    }

    /// Under its next token, each shard reads its entities again.
    void loseAll() {
        acquiredNanos.clear();
        sendToAll(new Committer.ShardLost());
    }

    /// Repeats releases that have failed, and notifies shards that another node has taken. A shard with only
    /// in-memory entities would not notice that.
    void reconcile(Set<Integer> held, long afterNanos) {
        held.stream().filter(shard -> !shards.containsKey(shard)).forEach(release::accept);
        acquiredNanos.entrySet().removeIf(acquired -> {
            Pid shard = shards.get(acquired.getKey());
            boolean isLost = acquired.getValue() - afterNanos < 0 && !held.contains(acquired.getKey());
            if (isLost && shard != null) {
                Self.send(shard, new Committer.ShardLost());
            }
            return isLost;
        });
    }
}
