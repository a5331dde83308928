package dev.pando.proof.chaos.network;

import dev.pando.proof.chaos.network.TalkSnapshot.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Where the processes of a node in a namespace write down what they see.
public final class TalkLog {

    private final Map<String, List<Session>> heard = new TreeMap<>();
    private final Map<String, List<TalkSnapshot.Told>> told = new TreeMap<>();
    private final List<TalkSnapshot.Arm> arms = new ArrayList<>();
    private final Map<String, Integer> downs = new TreeMap<>();
    private final Map<String, Map<Long, Integer>> ended = new TreeMap<>();
    private final RoundTrips trips = new RoundTrips(NetworkScenario.ROUND_TRIP_MAX);
    private final List<String> faults = new ArrayList<>();

    private static final class Session {
        final long incarnation;
        final List<Run> runs = new ArrayList<>();
        boolean over;

        Session(long incarnation) {
            this.incarnation = incarnation;
        }
    }

    public synchronized void fault(String what) {
        faults.add(what);
    }

    // ---- receiving

    public synchronized void up(String peer, long incarnation) {
        List<Session> sessions = heard.computeIfAbsent(peer, _ -> new ArrayList<>());
        if (!sessions.isEmpty() && !sessions.getLast().over) {
            faults.add(peer + " came up twice");
        }
        sessions.add(new Session(incarnation));
    }

    synchronized void down(String peer, long incarnation) {
        List<Session> sessions = heard.getOrDefault(peer, List.of());
        if (sessions.isEmpty() || sessions.getLast().over) {
            faults.add(peer + " went down without being up");
        } else {
            if (sessions.getLast().incarnation != incarnation) {
                faults.add(peer + " went down as another start than the one that was up");
            }
            sessions.getLast().over = true;
        }
    }

    synchronized void tell(String peer, long incarnation, long epoch, long sequence) {
        List<Session> sessions = heard.getOrDefault(peer, List.of());
        if (sessions.isEmpty() || sessions.getLast().over) {
            faults.add("message " + sequence + " of epoch " + epoch + " came from " + peer + ", which is down");
            return;
        }
        Session session = sessions.getLast();
        if (session.incarnation != incarnation) {
            faults.add("message " + sequence + " came from an earlier start of " + peer);
        }
        Run last = session.runs.isEmpty() ? null : session.runs.getLast();
        if (last != null && last.epoch() == epoch && last.last() + 1 == sequence) {
            session.runs.set(session.runs.size() - 1, new Run(epoch, last.first(), sequence));
        } else {
            session.runs.add(new Run(epoch, sequence, sequence));
        }
    }

    // ---- sending

    synchronized void told(TalkSnapshot.Told now) {
        List<TalkSnapshot.Told> epochs = told.computeIfAbsent(now.peer(), _ -> new ArrayList<>());
        if (!epochs.isEmpty() && epochs.getLast().epoch() == now.epoch()) {
            epochs.set(epochs.size() - 1, now);
        } else {
            epochs.add(now);
        }
    }

    // ---- links and monitors

    /// Adds one.
    ///
    /// @return its place
    synchronized int arm(TalkSnapshot.Arm arm) {
        arms.add(arm);
        return arms.size() - 1;
    }

    synchronized void arm(int place, TalkSnapshot.Arm arm) {
        arms.set(place, arm);
    }

    synchronized void watchedDown(String peer) {
        downs.merge(peer, 1, Integer::sum);
    }

    synchronized void linkEnded(String peer, long incarnation) {
        ended.computeIfAbsent(peer, _ -> new TreeMap<>()).merge(incarnation, 1, Integer::sum);
    }

    // ---- times

    RoundTrips trips() {
        return trips;
    }

    public synchronized TalkSnapshot snapshot(long incarnation, List<String> more) {
        List<TalkSnapshot.Heard> sessions = new ArrayList<>();
        heard.forEach((peer, all) -> all.forEach(session -> sessions.add(
                new TalkSnapshot.Heard(peer, session.incarnation, session.over, List.copyOf(session.runs)))));
        List<TalkSnapshot.Ended> links = new ArrayList<>();
        ended.forEach((peer, starts) ->
                starts.forEach((start, count) -> links.add(new TalkSnapshot.Ended(peer, start, count))));
        List<String> all = new ArrayList<>(faults);
        all.addAll(more);
        return new TalkSnapshot(
                incarnation,
                sessions,
                told.values().stream().flatMap(List::stream).toList(),
                List.copyOf(arms),
                downs.entrySet().stream()
                        .map(entry -> new TalkSnapshot.Downs(entry.getKey(), entry.getValue()))
                        .toList(),
                links,
                trips.judged(System.nanoTime()),
                trips.hiccupMillis(),
                all);
    }
}
