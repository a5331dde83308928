package dev.pando.global.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.NodeName;
import dev.pando.global.internal.Command.Answer;
import dev.pando.global.internal.Command.Request;
import dev.pando.global.internal.Command.Result;
import dev.pando.global.internal.Command.Wish;
import dev.pando.global.internal.raft.Encoded;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/// Orders of a few nodes, late and repeated ones among them, for a book, for one that goes on from a snapshot now and
/// then, and for a model that forgets nothing. Everything is drawn from one seed.
@Tag("slow")
class GrantBookModelTest {

    private static final int NODES = 3;
    private static final int KEYS = 4;
    private static final int STEPS = 120;

    @Property(tries = 100)
    void aBookDoesWhatAModelSaysAlsoAfterASnapshot(@ForAll long seed) {
        new World(seed).run();
    }

    private static final class World {
        private final Random random;
        private final Model model = new Model();
        private final GrantBook book = new GrantBook();
        private GrantBook restored = new GrantBook();
        private final Map<Encoded, Holder> told = new HashMap<>();
        private final List<Command> former = new ArrayList<>();
        private final List<Asker> askers = new ArrayList<>();

        World(long seed) {
            random = new Random(seed);
            for (int i = 0; i < NODES; i++) {
                askers.add(new Asker(NodeName.of("n" + i)));
            }
        }

        void run() {
            for (int steps = 0; steps < STEPS; steps++) {
                step();
                if (random.nextInt(10) == 0) {
                    assertThat(restored.export()).isEqualTo(book.export());
                    restored = GrantBook.restore(book.export().stream()
                            .map(part -> Command.CODEC.decode(GrantBook.Part.class, Command.CODEC.encode(part)))
                            .toList());
                }
            }
        }

        private void step() {
            Asker asker = askers.get(random.nextInt(NODES));
            Command command = random.nextInt(4) == 0 && !former.isEmpty()
                    ? former.get(random.nextInt(former.size()))
                    : asker.next(random);
            former.add(command);
            List<Change> changes = new ArrayList<>();
            List<Change> same = new ArrayList<>();

            Result result = book.apply(command, changes);

            assertThat(result).as("%s", command).isEqualTo(model.apply(command));
            assertThat(restored.apply(command, same)).isEqualTo(result);
            assertThat(same).isEqualTo(changes);
            changes.forEach(this::hear);
            assertThat(told).isEqualTo(model.holders());
            assertThat(book.sessions()).containsExactlyElementsOf(model.sessions());
            if (result instanceof Result.Begun(long session) && command instanceof Command.Begin begin) {
                asker.begun(session, begin);
            }
        }

        /// As a node that follows the updates.
        private void hear(Change change) {
            switch (change) {
                case Change.Held held -> told.put(held.key(), held.holder());
                case Change.Freed(Encoded key, long stamp) ->
                    assertThat(Optional.ofNullable(told.remove(key)))
                            .hasValueSatisfying(gone -> assertThat(gone.stamp()).isLessThanOrEqualTo(stamp));
            }
        }
    }

    /// A node that asks for names, starts anew at times, and knows one session.
    private static final class Asker {
        private final NodeName node;
        private long incarnation = 1;
        private long attempt;
        private long session;
        private long numbers;

        Asker(NodeName node) {
            this.node = node;
        }

        void begun(long number, Command.Begin begin) {
            if (begin.node().equals(node) && begin.incarnation() == incarnation && begin.attempt() == attempt) {
                session = number;
            }
        }

        Command next(Random random) {
            int what = random.nextInt(20);
            if (session == 0 || what == 0) {
                incarnation += random.nextInt(2);
                attempt++;
                return new Command.Begin(node, incarnation, attempt, 1);
            }
            if (what == 1) {
                return new Command.End(session);
            }
            if (what == 2) {
                return new Command.NewTerm();
            }
            long settled = numbers + 1 - random.nextInt(3);
            List<Request> requests = new ArrayList<>();
            for (int i = random.nextInt(4); i >= 0; i--) {
                numbers++;
                requests.add(new Request(numbers, wish(random)));
            }
            return new Command.Batch(session, settled, random.nextLong(1_000), requests);
        }

        private static Wish wish(Random random) {
            Encoded key = new Encoded(new byte[] {(byte) random.nextInt(KEYS)});
            long serial = random.nextInt(3);
            return switch (random.nextInt(6)) {
                case 0 -> new Wish.Free(key);
                case 1 -> new Wish.Release(key, serial, Long.MAX_VALUE);
                case 2 -> new Wish.Release(key, serial, random.nextLong(1_000));
                case 3 -> new Wish.Claim(key, serial, key, true);
                default -> new Wish.Claim(key, serial, key, false);
            };
        }
    }

    /// Says what is to come of a command, in the plainest way.
    private static final class Model {
        private record Open(Command.Begin begin, long number) {}

        private record Held(long session, Holder holder) {}

        private final Map<NodeName, Open> open = new TreeMap<>();
        private final Map<Encoded, Held> held = new HashMap<>();
        /// By session and number, of all that was ever asked.
        private final Map<List<Long>, Answer> answers = new HashMap<>();
        private final Map<Long, Long> settled = new HashMap<>();
        private long latest;

        List<Long> sessions() {
            return open.values().stream().map(Open::number).sorted().toList();
        }

        Map<Encoded, Holder> holders() {
            Map<Encoded, Holder> all = new HashMap<>();
            held.forEach((key, one) -> all.put(key, one.holder()));
            return all;
        }

        Result apply(Command command) {
            return switch (command) {
                case Command.Begin begin -> begin(begin);
                case Command.Batch batch -> batch(batch);
                case Command.End(long session) -> {
                    end(session);
                    yield new Result.Done();
                }
                case Command.NewTerm _ -> new Result.Done();
            };
        }

        private Result begin(Command.Begin begin) {
            Open there = open.get(begin.node());
            if (there != null && there.begin().equals(begin)) {
                return new Result.Begun(there.number());
            }
            if (there != null) {
                long incarnation = there.begin().incarnation();
                boolean later = begin.incarnation() > incarnation
                        || (begin.incarnation() == incarnation
                                && begin.attempt() > there.begin().attempt());
                if (!later) {
                    return new Result.Outdated();
                }
                end(there.number());
            }
            latest = Math.max(latest + 1, begin.attempt());
            open.put(begin.node(), new Open(begin, latest));
            return new Result.Begun(latest);
        }

        private void end(long session) {
            open.values().removeIf(one -> one.number() == session);
            held.values().removeIf(one -> one.session() == session);
        }

        private Result batch(Command.Batch batch) {
            Optional<Command.Begin> by = open.values().stream()
                    .filter(one -> one.number() == batch.session())
                    .map(Open::begin)
                    .findFirst();
            if (by.isEmpty()) {
                return new Result.Over();
            }
            long from = settled.merge(batch.session(), batch.settled(), Math::max);
            latest = Math.max(latest, batch.stamp());
            return new Result.Answers(batch.requests().stream()
                    .map(request -> request.number() < from
                            ? new Answer.Settled()
                            : answers.computeIfAbsent(
                                    List.of(batch.session(), request.number()),
                                    _ -> answer(by.get(), batch.session(), request.wish())))
                    .toList());
        }

        private Answer answer(Command.Begin by, long session, Wish wish) {
            return switch (wish) {
                case Wish.Claim claim -> {
                    Held there = held.get(claim.key());
                    if (there != null && !claim.anyway()) {
                        yield new Answer.Taken(there.holder());
                    }
                    latest++;
                    Holder holder = new Holder(by.node(), by.incarnation(), claim.serial(), latest);
                    held.put(claim.key(), new Held(session, holder));
                    yield new Answer.Granted(latest);
                }
                case Wish.Release(Encoded key, long serial, long last) -> {
                    Held there = held.get(key);
                    boolean own = there != null
                            && there.session() == session
                            && there.holder().serial() == serial
                            && there.holder().stamp() <= last;
                    yield new Answer.Released(own && held.remove(key) != null, latest);
                }
                case Wish.Free(Encoded key) -> new Answer.Released(held.remove(key) != null, latest);
            };
        }
    }
}
