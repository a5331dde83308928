package dev.pando.proof.chaos.scale;

import dev.pando.proof.chaos.testbed.Member;
import dev.pando.proof.chaos.testbed.Network.Sent;
import dev.pando.proof.chaos.testbed.Testbed;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/// What nodes send and compute in a while. Frames count with all their headers, and TCP's acknowledgements.
///
/// @param bytes that a node sent in a second, on average
/// @param bytesMax the same of the node that sent most
/// @param packets that a node sent in a second, on average
/// @param processorPercent of one processor, on average
/// @param residentMegabytes on average
record Traffic(
        String when, double bytes, double bytesMax, double packets, double processorPercent, double residentMegabytes) {

    /// Lets the nodes alone for a while, and measures them.
    static Traffic measure(String when, Testbed testbed, Duration time) throws IOException, InterruptedException {
        Map<String, Member> members = testbed.members();
        Map<String, Duration> computed = new TreeMap<>();
        members.forEach((name, member) -> computed.put(name, member.processorTime()));
        Map<Integer, Sent> before = testbed.network().sent();
        long begun = System.nanoTime();
        testbed.pass(time.toNanos());
        Map<Integer, Sent> after = testbed.network().sent();
        double seconds = (System.nanoTime() - begun) / (Testbed.MILLI * 1_000);
        double bytes = 0;
        double bytesMax = 0;
        double packets = 0;
        for (Map.Entry<Integer, Sent> node : after.entrySet()) {
            Sent earlier = before.get(node.getKey());
            if (earlier != null) {
                double sent = (node.getValue().bytes() - earlier.bytes()) / seconds;
                bytes += sent;
                bytesMax = Math.max(bytesMax, sent);
                packets += (node.getValue().packets() - earlier.packets()) / seconds;
            }
        }
        double busy = 0;
        double megabytes = 0;
        for (Map.Entry<String, Member> member : members.entrySet()) {
            busy += member.getValue()
                            .processorTime()
                            .minus(computed.get(member.getKey()))
                            .toNanos()
                    / (Testbed.MILLI * 1_000);
            megabytes += member.getValue().residentKilobytes() / 1_000.0;
        }
        int nodes = members.size();
        return new Traffic(
                when, bytes / nodes, bytesMax, packets / nodes, 100 * busy / seconds / nodes, megabytes / nodes);
    }
}
