package dev.pando.core.internal;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// The living processes of a node by the serials of their pids.
///
/// Serials are consecutive, so a page holds 64 neighbouring processes in an array, and a process costs little more
/// than one array element. Pages are found by hashing. Only the creation of a page takes a lock. A full table is
/// rebuilt without its empty pages. Those are marked as dropped first, so that no thread adds a process to one.
///
/// @param <P> a process
public final class ProcessTable<P> {

    private static final int PAGE_BITS = 6;
    private static final int PAGE = 1 << PAGE_BITS;
    private static final int LENGTH_MIN = 16;

    private static final class Page<P> {
        private static final int DROPPED = -1;

        final long number;
        final AtomicReferenceArray<@Nullable P> processes = new AtomicReferenceArray<>(PAGE);
        private final AtomicInteger count = new AtomicInteger();

        Page(long number) {
            this.number = number;
        }

        /// Pins the page for a process that is about to be added; `false` if the page is dropped.
        boolean enter() {
            return count.getAndUpdate(before -> before == DROPPED ? DROPPED : before + 1) != DROPPED;
        }

        void leave() {
            count.decrementAndGet();
        }

        /// Drops the page unless it has processes.
        boolean drop() {
            return count.compareAndSet(0, DROPPED);
        }
    }

    /// Open addressing with linear probing; the length is a power of two, and half of it at most is in use.
    private volatile AtomicReferenceArray<@Nullable Page<P>> pages = new AtomicReferenceArray<>(LENGTH_MIN);
    private int pageCount;

    public @Nullable P get(long serial) {
        Page<P> page = find(serial >>> PAGE_BITS, pages);
        return page == null ? null : page.processes.get(index(serial));
    }

    /// Adds a process whose serial is new.
    public void put(long serial, P process) {
        Page<P> page = find(serial >>> PAGE_BITS, pages);
        while (page == null || !page.enter()) {
            page = make(serial >>> PAGE_BITS);
        }
        page.processes.set(index(serial), process);
    }

    /// Removes a process; nothing happens when it is not there.
    public void remove(long serial, P process) {
        Page<P> page = find(serial >>> PAGE_BITS, pages);
        if (page != null && page.processes.compareAndSet(index(serial), process, null)) {
            page.leave();
        }
    }

    private static <P> @Nullable Page<P> find(long number, AtomicReferenceArray<@Nullable Page<P>> table) {
        int slot = slot(number, table);
        Page<P> page = table.get(slot);
        while (page != null && page.number != number) {
            slot = next(slot, table);
            page = table.get(slot);
        }
        return page;
    }

    private synchronized Page<P> make(long number) {
        Page<P> made = find(number, pages);
        if (made != null) {
            return made;
        }
        if (2 * (pageCount + 1) > pages.length()) {
            rebuild();
        }
        Page<P> page = new Page<>(number);
        add(page, pages);
        pageCount++;
        return page;
    }

    /// Rebuilds the table. A thread that still reads the old table finds the same pages there, plus some empty
    /// ones.
    private void rebuild() {
        List<Page<P>> kept = new ArrayList<>();
        for (Page<P> page : all()) {
            if (!page.drop()) {
                kept.add(page);
            }
        }
        AtomicReferenceArray<@Nullable Page<P>> table = new AtomicReferenceArray<>(length(kept.size()));
        kept.forEach(page -> add(page, table));
        pageCount = kept.size();
        pages = table;
    }

    /// A table length with room for twice the current number of pages.
    private static int length(int count) {
        return Math.max(LENGTH_MIN, Integer.highestOneBit(Math.max(1, 4 * count - 1)) << 1);
    }

    private static <P> void add(Page<P> page, AtomicReferenceArray<@Nullable Page<P>> table) {
        int slot = slot(page.number, table);
        while (table.get(slot) != null) {
            slot = next(slot, table);
        }
        table.set(slot, page);
    }

    private List<Page<P>> all() {
        List<Page<P>> all = new ArrayList<>();
        AtomicReferenceArray<@Nullable Page<P>> table = pages;
        for (int i = 0; i < table.length(); i++) {
            Page<P> page = table.get(i);
            if (page != null) {
                all.add(page);
            }
        }
        return all;
    }

    /// The number of processes, counted on demand.
    public int size() {
        return all().stream().mapToInt(page -> Math.max(0, page.count.get())).sum();
    }

    /// All processes, oldest first.
    public List<P> inOrder() {
        List<P> found = new ArrayList<>();
        List<Page<P>> sorted = all();
        sorted.sort(Comparator.comparingLong(page -> page.number));
        for (Page<P> page : sorted) {
            for (int i = 0; i < PAGE; i++) {
                P process = page.processes.get(i);
                if (process != null) {
                    found.add(process);
                }
            }
        }
        return found;
    }

    private static int slot(long number, AtomicReferenceArray<?> table) {
        return (int) ((number * 0x9E37_79B9_7F4A_7C15L) >>> 32) & (table.length() - 1);
    }

    private static int next(int slot, AtomicReferenceArray<?> table) {
        return (slot + 1) & (table.length() - 1);
    }

    private static int index(long serial) {
        return (int) serial & (PAGE - 1);
    }
}
