package dev.pando.core;

import static java.util.Objects.requireNonNull;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A registry on one node in which many processes can share a key, such as the subscribers of a topic. A process
/// may register under the same key several times.
///
/// Registering and unregistering take constant time and a short, striped lock. Lookups of a key share one list.
/// The first lookup after a change rebuilds that list, and blocks changes of the key meanwhile. The entries of a
/// process are removed one by one, before its links and monitors are notified of its exit.
public final class DuplicateRegistry extends LocalEntries {

    private final ConcurrentHashMap<Object, Group> groups = new ConcurrentHashMap<>();
    private final AtomicInteger count = new AtomicInteger();

    /// The key under which a process records one of its entries, so that the entry is removed when the process
    /// exits.
    private record Membership(DuplicateRegistry registry, Object key, Token token) {}

    /// The entries of one key, and the list of them that readers share.
    private static final class Group {
        private final Map<Token, RegistryEntry> entries = new LinkedHashMap<>();
        private volatile @Nullable List<RegistryEntry> list;

        synchronized void add(RegistryEntry entry) {
            entries.put(entry.token(), entry);
            list = null;
        }

        /// Returns the entries that were actually removed.
        synchronized List<RegistryEntry> remove(List<RegistryEntry> leaving) {
            list = null;
            return leaving.stream()
                    .filter(entry -> entries.remove(entry.token()) != null)
                    .toList();
        }

        synchronized boolean isEmpty() {
            return entries.isEmpty();
        }

        synchronized Optional<RegistryEntry> get(Token token) {
            return Optional.ofNullable(entries.get(token));
        }

        List<RegistryEntry> list() {
            List<RegistryEntry> known = list;
            return known == null ? newList() : known;
        }

        private synchronized List<RegistryEntry> newList() {
            List<RegistryEntry> made = List.copyOf(entries.values());
            list = made;
            return made;
        }
    }

    private DuplicateRegistry(Node node, String name) {
        super(node, name);
    }

    /// Creates an empty registry.
    public static DuplicateRegistry of(Node node, String name) {
        return new DuplicateRegistry(node, name);
    }

    /// Adds an entry for a process under the key. The process may have entries there already.
    ///
    /// @throws IllegalArgumentException when the process is on another node
    /// @throws ExitException with `NoProcess` when the process has ended
    public RegistryEntry register(Object key, Pid pid, Object value) {
        requireNonNull(key, "key");
        requireNonNull(value, "value");
        requireHere(pid);
        synchronized (stripe(key)) {
            RegistryEntry entry = new RegistryEntry(key, pid, value, node.nextToken());
            if (!node.grant(pid, membership(entry), entry.token(), () -> remove(entry))) {
                throw new ExitException(new ExitReason.NoProcess(pid.toString()));
            }
            groups.computeIfAbsent(key, _ -> new Group()).add(entry);
            count.incrementAndGet();
            listeners.tell(new RegistryNotice.Registered(name, entry));
            return entry;
        }
    }

    /// Removes all entries of a process under the key at once. Scans the keys that the process holds, as [#keys]
    /// does.
    public void unregister(Object key, Pid pid) {
        synchronized (stripe(key)) {
            remove(key, inOrder(entries(pid, key)));
        }
    }

    @Override
    boolean remove(RegistryEntry entry) {
        synchronized (stripe(entry.key())) {
            return remove(entry.key(), List.of(entry));
        }
    }

    @Override
    Optional<RegistryEntry> changed(RegistryEntry entry) {
        return Optional.empty();
    }

    private boolean remove(Object key, List<RegistryEntry> leaving) {
        Group group = groups.get(key);
        if (group == null) {
            return false;
        }
        List<RegistryEntry> left = group.remove(leaving);
        if (group.isEmpty()) {
            groups.remove(key);
        }
        for (RegistryEntry entry : left) {
            count.decrementAndGet();
            node.revoke(entry.pid(), membership(entry), entry.token());
            listeners.tell(new RegistryNotice.Unregistered(name, entry));
        }
        return !left.isEmpty();
    }

    private Membership membership(RegistryEntry entry) {
        return new Membership(this, entry.key(), entry.token());
    }

    /// All entries of a key at one moment, in the order in which they were registered.
    public List<RegistryEntry> lookup(Object key) {
        Group group = groups.get(key);
        return group == null ? List.of() : group.list();
    }

    /// The values of one process under a key, in the order in which they were registered.
    public List<Object> values(Object key, Pid pid) {
        requireNonNull(key, "key");
        return inOrder(entries(pid, key)).stream().map(RegistryEntry::value).toList();
    }

    /// Calls the action with the entries of a key, in the calling thread. Does nothing if there are none. A slow
    /// action blocks no other caller.
    public void dispatch(Object key, Consumer<? super List<RegistryEntry>> action) {
        requireNonNull(action, "action");
        List<RegistryEntry> found = lookup(key);
        if (!found.isEmpty()) {
            action.accept(found);
        }
    }

    /// How many entries there are.
    public int count() {
        return count.get();
    }

    @Override
    Stream<RegistryEntry> entries() {
        return groups.values().stream().flatMap(group -> group.list().stream());
    }

    @Override
    Stream<RegistryEntry> entries(Pid pid) {
        return granted(pid)
                .flatMap(grant -> grant instanceof Membership of && of.registry() == this
                        ? Optional.ofNullable(groups.get(of.key())).flatMap(group -> group.get(of.token())).stream()
                        : Stream.empty());
    }

    private Stream<RegistryEntry> entries(Pid pid, Object key) {
        return entries(pid).filter(entry -> entry.key().equals(key));
    }
}
