package dev.pando.proof.simulate;

import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.testkit.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Checks the guarantees of sessions against the logs of the processes at both ends.
///
/// Messages ("words") between two processes arrive in order and at most once, without gaps within a session.
/// Messages that arrive in one session were sent in one session, and sessions do not overtake each other. A monitor
/// or link fires once when its session ends, before the `NodeDown`.
final class SessionChecks {

    private final Map<Pid, SessionLog> notes = new LinkedHashMap<>();
    private final List<String> violations = new ArrayList<>();

    private SessionChecks(List<SessionLog> all) {
        all.forEach(one -> notes.put(one.self(), one));
    }

    /// Looks for what must never happen, at any time.
    static Verdict never(List<SessionLog> all) {
        SessionChecks promises = new SessionChecks(all);
        all.forEach(promises::never);
        return new Verdict(promises.violations);
    }

    /// Checks, after a quiet period, that all messages of living sessions have arrived.
    ///
    /// @param living one process of each node that runs
    static Verdict nothingUnderWay(List<SessionLog> living) {
        SessionChecks promises = new SessionChecks(living);
        for (SessionLog sender : living) {
            for (SessionLog receiver : living) {
                promises.allArrived(sender, receiver);
            }
        }
        return new Verdict(promises.violations);
    }

    /// Looks whether each of these has heard each other say something since a time.
    static Verdict reachEachOther(List<SessionLog> living, long sinceNanos) {
        List<String> silent = new ArrayList<>();
        for (SessionLog sender : living) {
            for (SessionLog receiver : living) {
                if (sender != receiver && !hasHeard(receiver, sender, sinceNanos)) {
                    silent.add(receiver.self() + " hears nothing of " + sender.self() + " any more");
                }
            }
        }
        return new Verdict(silent);
    }

    private static boolean hasHeard(SessionLog receiver, SessionLog sender, long sinceNanos) {
        List<SessionLog.Heard> heard = receiver.peer(sender.self().node()).heard();
        return !heard.isEmpty()
                && heard.getLast().from().equals(sender.self())
                && sender.peer(receiver.self().node())
                                .sent()
                                .get(heard.getLast().number() - 1)
                                .nanos()
                        > sinceNanos;
    }

    private void never(SessionLog receiver) {
        violations.addAll(receiver.violations());
        receiver.peers().forEach((node, peer) -> {
            Map<Pid, List<SessionLog.Heard>> bySender = new LinkedHashMap<>();
            peer.heard()
                    .forEach(heard -> bySender.computeIfAbsent(heard.from(), _ -> new ArrayList<>())
                            .add(heard));
            bySender.forEach((from, heard) -> {
                SessionLog sender = notes.get(from);
                if (sender == null) {
                    wrong(receiver, "hears " + from + ", which nobody has started");
                } else {
                    inOrder(receiver, heard);
                    noneMissing(
                            receiver,
                            sender,
                            sender.peer(receiver.self().node()).sent(),
                            heard);
                    sessionBySession(
                            receiver, sender.peer(receiver.self().node()).sent(), heard);
                }
            });
            peer.bonds().forEach(bond -> firesOnce(receiver, node, peer, bond));
        });
    }

    private void inOrder(SessionLog receiver, List<SessionLog.Heard> heard) {
        for (int i = 1; i < heard.size(); i++) {
            SessionLog.Heard before = heard.get(i - 1);
            SessionLog.Heard word = heard.get(i);
            if (word.number() <= before.number()) {
                wrong(receiver, "hears " + name(word) + " after word " + before.number());
            } else if (word.turn() == before.turn() && word.number() > before.number() + 1) {
                wrong(receiver, "hears " + name(word) + " after word " + before.number() + " in the same session");
            }
        }
    }

    /// A receiver of a message has all earlier ones of that session, except those sent before the receiver started.
    private void noneMissing(
            SessionLog receiver, SessionLog sender, List<SessionLog.Sent> sent, List<SessionLog.Heard> heard) {
        Set<Integer> numbers = new LinkedHashSet<>();
        Map<Integer, Integer> lastOfSession = new LinkedHashMap<>();
        for (SessionLog.Heard word : heard) {
            numbers.add(word.number());
            SessionLog.Sent how = sent.get(word.number() - 1);
            if (how.isCertain()) {
                lastOfSession.merge(how.before(), word.number(), Math::max);
            }
        }
        for (int number = 1; number <= sent.size(); number++) {
            SessionLog.Sent word = sent.get(number - 1);
            int last = lastOfSession.getOrDefault(word.before(), 0);
            if (word.isCertain()
                    && number < last
                    && word.nanos() > receiver.begunNanos()
                    && !numbers.contains(number)) {
                wrong(
                        receiver,
                        "misses word " + number + " of " + sender.self() + ", and hears word " + last
                                + " of the same session");
            }
        }
    }

    /// Gives each session of the receiver one of the sender, a later one to each later one, as early as possible.
    private void sessionBySession(SessionLog receiver, List<SessionLog.Sent> sent, List<SessionLog.Heard> heard) {
        Map<Integer, List<SessionLog.Heard>> byTurn = new LinkedHashMap<>();
        heard.forEach(word ->
                byTurn.computeIfAbsent(word.turn(), _ -> new ArrayList<>()).add(word));
        int session = -1;
        for (List<SessionLog.Heard> words : byTurn.values()) {
            session += 2;
            for (SessionLog.Heard word : words) {
                session = Math.max(session, sent.get(word.number() - 1).firstSession());
            }
            for (SessionLog.Heard word : words) {
                SessionLog.Sent how = sent.get(word.number() - 1);
                if (how.isCertain() && !how.hadSession()) {
                    wrong(receiver, "hears " + name(word) + ", which was sent when there was no session");
                } else if (how.after() < session) {
                    wrong(receiver, "hears " + name(word) + ", of an earlier session, in a later one");
                }
            }
        }
    }

    private void firesOnce(SessionLog receiver, NodeName node, SessionLog.Peer peer, SessionLog.Bond bond) {
        if (bond.fired().size() > 1) {
            wrong(receiver, "is told " + bond.fired().size() + " times of the end of " + bond.what() + " to " + node);
        }
        if (bond.isCertain() && SessionLog.isUp(bond.before())) {
            boolean over = peer.turn() > bond.before();
            if (over && !bond.fired().contains(bond.before())) {
                wrong(receiver, "misses the end of " + bond.what() + " to " + node + " with its session");
            } else if (!over && !bond.fired().isEmpty()) {
                wrong(receiver, "sees the end of " + bond.what() + " to " + node + ", whose session lives");
            }
        }
    }

    private void allArrived(SessionLog sender, SessionLog receiver) {
        SessionLog.Peer there = sender.peer(receiver.self().node());
        Set<Integer> numbers = new LinkedHashSet<>();
        receiver.peer(sender.self().node()).heard().stream()
                .filter(heard -> heard.from().equals(sender.self()))
                .forEach(heard -> numbers.add(heard.number()));
        for (int number = 1; number <= there.sent().size(); number++) {
            SessionLog.Sent word = there.sent().get(number - 1);
            if (there.isUp()
                    && word.isCertain()
                    && word.before() == there.turn()
                    && word.nanos() > receiver.begunNanos()
                    && !numbers.contains(number)) {
                wrong(receiver, "misses word " + number + " of " + sender.self() + ", whose session lives");
            }
        }
    }

    private static String name(SessionLog.Heard word) {
        return "word " + word.number() + " of " + word.from();
    }

    private void wrong(SessionLog who, String what) {
        violations.add(who.self() + " " + what);
    }
}
