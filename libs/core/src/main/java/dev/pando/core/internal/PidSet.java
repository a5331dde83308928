package dev.pando.core.internal;

import dev.pando.core.Pid;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A set of pids in one array, for a supervisor that has a million of them.
///
/// Uses open addressing with linear probing and a load factor of at most 2/3. A removal shifts later entries back
/// (Knuth, volume 3, 6.4, algorithm R). The hashes are stored beside the pids, so a probe reads only the matching
/// pid and avoids cache misses.
public final class PidSet {

    private static final int LENGTH_MIN = 4;

    private @Nullable Pid[] pids = new Pid[LENGTH_MIN];
    private int[] hashes = new int[LENGTH_MIN];
    private int size;

    /// Adds a pid, unless it is there.
    public void add(Pid pid) {
        int hash = pid.hashCode();
        int slot = find(pid, hash);
        if (pids[slot] != null) {
            return;
        }
        put(slot, pid, hash);
        size++;
        if (3 * size > 2 * pids.length) {
            resize(2 * pids.length);
        }
    }

    /// Removes a pid; `false` when it is not there.
    public boolean remove(Pid pid) {
        int gap = find(pid, pid.hashCode());
        if (pids[gap] == null) {
            return false;
        }
        size--;
        pids[gap] = null;
        for (int slot = next(gap); pids[slot] != null; slot = next(slot)) {
            Pid moved = pids[slot];
            pids[slot] = null;
            put(gap(hashes[slot]), moved, hashes[slot]);
        }
        if (pids.length > LENGTH_MIN && 6 * size < pids.length) {
            resize(pids.length / 2);
        }
        return true;
    }

    public boolean contains(Pid pid) {
        return pids[find(pid, pid.hashCode())] != null;
    }

    public int size() {
        return size;
    }

    /// All pids, in no order.
    public Set<Pid> copy() {
        Set<Pid> all = LinkedHashSet.newLinkedHashSet(size);
        for (Pid pid : pids) {
            if (pid != null) {
                all.add(pid);
            }
        }
        return all;
    }

    /// The index of the pid, or the index at which it would be inserted.
    private int find(Pid pid, int hash) {
        int slot = first(hash);
        while (pids[slot] != null && !(hashes[slot] == hash && pid.equals(pids[slot]))) {
            slot = next(slot);
        }
        return slot;
    }

    /// The free index for a new pid with this hash.
    private int gap(int hash) {
        int slot = first(hash);
        while (pids[slot] != null) {
            slot = next(slot);
        }
        return slot;
    }

    private void put(int slot, Pid pid, int hash) {
        pids[slot] = pid;
        hashes[slot] = hash;
    }

    private int first(int hash) {
        return hash & (pids.length - 1);
    }

    private int next(int slot) {
        return (slot + 1) & (pids.length - 1);
    }

    private void resize(int length) {
        @Nullable Pid[] pidsBefore = pids;
        int[] hashesBefore = hashes;
        pids = new Pid[length];
        hashes = new int[length];
        for (int i = 0; i < pidsBefore.length; i++) {
            Pid pid = pidsBefore[i];
            if (pid != null) {
                put(gap(hashesBefore[i]), pid, hashesBefore[i]);
            }
        }
    }
}
