package dev.pando.proof.chaos.durable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The answers that clients have had, from the lines that they print.
final class Acknowledgements {

    /// @param host the node that ran the server
    /// @param position the number of answers up to this one
    private record Answered(String server, String host, long number, long position) {}

    private final Map<String, Answered> byClient = new LinkedHashMap<>();
    private final Map<String, Answered> byServer = new TreeMap<>();
    private final List<String> failures = new ArrayList<>();
    private long count;

    /// Records a line that a client has printed. The last line of a killed node may be cut off.
    synchronized void hear(String line) {
        String[] words = line.split(" ", -1);
        if (words.length == 5 && words[0].equals(DurableNode.ANSWERED) && !words[4].isEmpty()) {
            Answered answered = new Answered(words[2], words[3], Long.parseLong(words[4]), ++count);
            byClient.put(words[1], answered);
            byServer.put(answered.server(), answered);
        } else if (words[0].equals(DurableNode.FAILED)) {
            failures.add(line);
        }
    }

    synchronized long count() {
        return count;
    }

    /// The requests that the router gave up.
    synchronized List<String> failures() {
        return List.copyOf(failures);
    }

    /// The servers that have answered since [#count] had this value.
    synchronized Set<String> serversSince(long mark) {
        return byServer.values().stream()
                .filter(answered -> answered.position() > mark)
                .map(Answered::server)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Whether a client on a node has had an answer since [#count] had this value.
    synchronized boolean isAnsweredSince(String node, long mark) {
        return byClient.entrySet().stream()
                .anyMatch(entry -> entry.getKey().startsWith(node + "/")
                        && entry.getValue().position() > mark);
    }

    /// The servers whose last answer came from a node.
    synchronized Set<String> serversOn(String node) {
        return byServer.values().stream()
                .filter(answered -> answered.host().startsWith(node + "@"))
                .map(Answered::server)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Compares the answers with what a server has stored.
    synchronized List<String> compare(String server, SequenceServer.Page page) {
        List<String> wrong = new ArrayList<>();
        page.wrong().forEach(what -> wrong.add(server + ": " + what));
        byClient.forEach((client, answered) -> {
            long stored = page.last().getOrDefault(client, 0L);
            if (answered.server().equals(server) && stored < answered.number()) {
                wrong.add(server + ": " + answered.number() + " of " + client + " was answered, and " + stored
                        + " is the last that is stored");
            }
        });
        return wrong;
    }
}
