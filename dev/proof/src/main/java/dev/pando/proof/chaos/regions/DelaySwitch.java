package dev.pando.proof.chaos.regions;

import dev.pando.cli.Json;
import dev.pando.cli.Subcommand;
import dev.pando.proof.chaos.testbed.Network;
import dev.pando.proof.chaos.testbed.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import picocli.CommandLine.Command;

/// The network between the regions: an Ethernet switch that delays each frame by half of the round trip, and
/// searches it for the markers. It replaces the bridge of a [Network], and needs no netem. Any input makes it print
/// its [Traffic] and end.
@Command(name = "chaos-switch", hidden = true)
public final class DelaySwitch implements Subcommand, Callable<Integer> {

    static final String READY = "the switch has started";

    private static final int HARDWARE_ADDRESS_BYTES = 6;

    /// All that has left a region, also during a partition.
    ///
    /// @param resident the frames with [Tally#RESIDENT]
    /// @param visited the frames with [Tally#VISITED]
    record Traffic(long frames, long bytes, long resident, long visited) {}

    private final Map<Region, PacketSocket> ports = new EnumMap<>(Region.class);
    private final MarkerSearch resident = new MarkerSearch(Tally.RESIDENT);
    private final MarkerSearch visited = new MarkerSearch(Tally.VISITED);
    private final LongAdder frames = new LongAdder();
    private final LongAdder bytes = new LongAdder();

    @Override
    public Integer call() throws IOException {
        for (Region region : Region.values()) {
            ports.put(region, new PacketSocket(Network.port(region.number())));
        }
        // One thread keeps the frames of each direction in order.
        ScheduledExecutorService wire = Executors.newSingleThreadScheduledExecutor();
        ports.forEach((region, port) -> Thread.ofPlatform().daemon().start(() -> forward(region, port, wire)));
        Program.print(READY);
        var _ = System.in.read();
        Program.print(Json.mapper()
                .writeValueAsString(new Traffic(frames.sum(), bytes.sum(), resident.found(), visited.found())));
        Runtime.getRuntime().halt(0);
        return 0;
    }

    private void forward(Region from, PacketSocket port, ScheduledExecutorService wire) {
        while (true) {
            byte[] packet = read(port);
            int start = PacketSocket.HEADER_BYTES;
            ByteBuffer frame =
                    ByteBuffer.wrap(packet, start, packet.length - start).slice();
            frames.increment();
            bytes.add(frame.limit());
            resident.search(frame);
            visited.search(frame);
            // A partition addresses frames to their own sender.
            String receiver = HexFormat.ofDelimiter(":").formatHex(packet, start, start + HARDWARE_ADDRESS_BYTES);
            ports.forEach((to, out) -> {
                if (to != from && receiver.equals(Network.hardware(to.number()))) {
                    var _ = wire.schedule(
                            () -> out.write(packet), from.roundTrip(to).toNanos() / 2, TimeUnit.NANOSECONDS);
                }
            });
        }
    }

    private static byte[] read(PacketSocket port) {
        try {
            return port.read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
