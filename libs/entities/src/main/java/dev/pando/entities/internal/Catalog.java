package dev.pando.entities.internal;

import dev.pando.DeadLetter;
import dev.pando.EntityException;
import dev.pando.RegionalEntity;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lists what the databases of all homes have: ids and dead letters.
public final class Catalog {

    private static final Logger log = LoggerFactory.getLogger(Catalog.class);

    private static final int PAGE = 1000;

    /// The number of a dead letter is that in its store, plus a multiple of this for its region.
    private static final long NUMBERS_PER_HOME = 10_000_000_000_000L;

    /// Keeps all numbers below 2^53, so that they are exact in JavaScript.
    private static final int REGION_CODES = 899;

    private static final Comparator<String> BY_UTF_8 =
            Comparator.comparing(id -> id.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

    private final EntityRuntime runtime;

    Catalog(EntityRuntime runtime) {
        this.runtime = runtime;
    }

    /// What a region adds to the numbers of its dead letters. Every node computes the same without asking another.
    /// Two regions may get the same base, so [#change] tries each of them.
    static long numberBase(String region) {
        return region.equals(Home.GLOBAL) ? 0 : (1 + Math.floorMod(region.hashCode(), REGION_CODES)) * NUMBERS_PER_HOME;
    }

    public <E> Stream<E> ids(Class<E> type) {
        return pages(after -> ids(type, after, PAGE));
    }

    public <E> Stream<E> ids(Class<E> type, String region) {
        String checked = Settings.regionName(region);
        Kind kind = storedKind(type);
        if (!kind.regional) {
            return ids(type)
                    .filter(entity -> ((RegionalEntity<?, ?>) entity).region().equals(checked));
        }
        return pages(after -> ids(type, List.of(checked), after, PAGE));
    }

    private static <E> Stream<E> pages(Function<Optional<E>, List<E>> pageAfter) {
        return Stream.iterate(
                        pageAfter.apply(Optional.empty()),
                        page -> !page.isEmpty(),
                        page -> page.size() < PAGE ? List.of() : pageAfter.apply(Optional.of(page.getLast())))
                .flatMap(List::stream);
    }

    public <E> List<E> ids(Class<E> type, Optional<E> after, int max) {
        if (!storedKind(type).regional) {
            return ids(type, List.of(Home.GLOBAL), after, max);
        }
        NavigableSet<String> regions = runtime.gateways().seenRegions();
        runtime.cluster().location().region().ifPresent(regions::add);
        if (regions.isEmpty()) {
            throw unavailable("the ids of " + type.getSimpleName(), new HomeQuery.Failed("no node has a region"), "");
        }
        return ids(type, regions, after, max);
    }

    private <E> List<E> ids(Class<E> type, Collection<String> regions, Optional<E> after, int max) {
        Kind kind = storedKind(type);
        var query = new HomeQuery.Ids(kind.name, after.map(kind.id::write), pageSize(max));
        List<String> ids = new ArrayList<>();
        for (String region : regions) {
            HomeQuery.Result result = ask(region, query);
            if (!(result instanceof HomeQuery.IdPage(List<String> page))) {
                throw unavailable(
                        "the ids of " + kind.name, result, regions.size() > 1 ? ", or use ids(kind, region)" : "");
            }
            ids.addAll(page);
        }
        if (regions.size() > 1) {
            ids.sort(BY_UTF_8);
        }
        return ids.stream().limit(max).map(id -> type.cast(kind.id.read(id))).toList();
    }

    private Kind storedKind(Class<?> type) {
        Kind kind = runtime.kinds().of(Objects.requireNonNull(type, "kind"));
        if (kind.inMemory) {
            throw new IllegalArgumentException(type.getName() + " is an in-memory entity, which has no stored ids."
                    + " Keep them in the state of another entity");
        }
        return kind;
    }

    /// Fails only if a database of this node's own is unavailable: an operator needs the others most in a
    /// partition.
    public List<DeadLetter> deadLetters(long after, int max) {
        int size = pageSize(max);
        List<DeadLetter> letters = new ArrayList<>();
        for (String region : reachableHomes()) {
            HomeQuery.Result result =
                    ask(region, new HomeQuery.DeadLetters(Math.max(after - numberBase(region), 0), size));
            if (result instanceof HomeQuery.DeadLetterPage(List<DeadLetter> page)) {
                letters.addAll(page);
            } else if (runtime.home(region).filter(runtime::isEssential).isPresent()) {
                throw unavailable("the dead letters", result, "");
            } else {
                log.warn("the dead letters of {} are not listed: {}", Home.describe(region), causeOf(result));
            }
        }
        return letters.stream()
                .sorted(Comparator.comparingLong(DeadLetter::number))
                .limit(size)
                .toList();
    }

    private NavigableSet<String> reachableHomes() {
        NavigableSet<String> regions = runtime.inspector().otherRegions();
        runtime.homes().stream()
                .filter(home -> runtime.isEssential(home) || home.lease().isCurrent(runtime.nanos()))
                .forEach(home -> regions.add(home.region()));
        return regions;
    }

    public boolean retryDeadLetter(long number) {
        return change(number, HomeQuery.Retry::new);
    }

    public boolean discardDeadLetter(long number) {
        return change(number, HomeQuery.Discard::new);
    }

    private boolean change(long number, LongFunction<HomeQuery> query) {
        long stored = number % NUMBERS_PER_HOME;
        NavigableSet<String> regions = runtime.gateways().seenRegions();
        runtime.homes().forEach(home -> regions.add(home.region()));
        regions.removeIf(region -> numberBase(region) != number - stored);
        for (String region : regions) {
            HomeQuery.Result result = ask(region, query.apply(stored));
            if (!(result instanceof HomeQuery.Changed(boolean existed))) {
                throw unavailable("the dead letters", result, "");
            }
            if (existed) {
                return true;
            }
        }
        return false;
    }

    private HomeQuery.Result ask(String region, HomeQuery query) {
        return runtime.home(region)
                .map(query::runOn)
                .orElseGet(() -> runtime.gateways().query(region, query, runtime.settings().callTimeout));
    }

    private static int pageSize(int max) {
        if (max < 1) {
            throw new IllegalArgumentException("a page of " + max + ": give 1 or more");
        }
        return max;
    }

    private static String causeOf(HomeQuery.Result result) {
        return ((HomeQuery.Failed) result).cause();
    }

    private static EntityException unavailable(String subject, HomeQuery.Result result, String alternative) {
        return new EntityException(
                EntityException.Reason.UNAVAILABLE,
                subject + " are unavailable: " + causeOf(result) + ". Try again later" + alternative,
                null);
    }
}
