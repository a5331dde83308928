package dev.pando.proof.chaos.regions;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads and writes the Ethernet frames of one Linux network device; see packet(7). It stays open until the JVM
/// ends.
///
/// A veth device leaves checksums and segmentation to its receiver. So each frame is preceded by a header with that
/// pending work, which must be written back unchanged.
final class PacketSocket {

    /// The size of `struct virtio_net_hdr`.
    static final int HEADER_BYTES = 10;

    private static final int FRAME_BYTES_MAX = 128 * 1024;
    private static final int BUFFER_BYTES = 8 * 1024 * 1024;

    private static final short AF_PACKET = 17;
    private static final int SOCK_RAW = 3;
    private static final short ETH_P_ALL = 3;
    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVBUFFORCE = 33;
    private static final int SOL_PACKET = 263;
    private static final int PACKET_VNET_HDR = 15;
    private static final int PACKET_IGNORE_OUTGOING = 23;
    private static final int SOCKADDR_LL_BYTES = 20;

    private static final FunctionDescriptor TRANSFER = FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
    private static final MethodHandle READ = function("read", TRANSFER);
    private static final MethodHandle WRITE = function("write", TRANSFER);
    private static final MethodHandle SOCKET =
            function("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle BIND =
            function("bind", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle SETSOCKOPT =
            function("setsockopt", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT));

    private final String device;
    private final int descriptor;
    private final MemorySegment received = Arena.ofAuto().allocate(FRAME_BYTES_MAX);

    PacketSocket(String device) throws IOException {
        this.device = device;
        this.descriptor = (int) checked("socket", invoke(SOCKET, (int) AF_PACKET, SOCK_RAW, 0));
        int index = Integer.parseInt(
                Files.readString(Path.of("/sys/class/net", device, "ifindex")).strip());
        try (Arena arena = Arena.ofConfined()) {
            set(arena, SOL_PACKET, PACKET_VNET_HDR, 1);
            set(arena, SOL_PACKET, PACKET_IGNORE_OUTGOING, 1);
            set(arena, SOL_SOCKET, SO_RCVBUFFORCE, BUFFER_BYTES);
            MemorySegment address = arena.allocate(SOCKADDR_LL_BYTES, Integer.BYTES);
            address.set(JAVA_SHORT, 0, AF_PACKET);
            address.set(JAVA_SHORT.withOrder(ByteOrder.BIG_ENDIAN), 2, ETH_P_ALL);
            address.set(JAVA_INT, 4, index);
            checked("bind", invoke(BIND, descriptor, address, SOCKADDR_LL_BYTES));
        }
    }

    private void set(Arena arena, int level, int option, int value) throws IOException {
        MemorySegment argument = arena.allocateFrom(JAVA_INT, value);
        checked("setsockopt " + option, invoke(SETSOCKOPT, descriptor, level, option, argument, Integer.BYTES));
    }

    /// Waits for the next frame, and returns it with its header. Only one thread may read.
    byte[] read() throws IOException {
        long length = checked("read", invoke(READ, descriptor, received, received.byteSize()));
        return received.asSlice(0, length).toArray(JAVA_BYTE);
    }

    /// Sends a frame with its header. A frame that the device refuses is lost, as on any switch.
    void write(byte[] frame) {
        try (Arena arena = Arena.ofConfined()) {
            var _ = invoke(WRITE, descriptor, arena.allocateFrom(JAVA_BYTE, frame), (long) frame.length);
        }
    }

    private long checked(String call, long result) throws IOException {
        if (result < 0) {
            throw new IOException(call + " has failed for the packet socket of " + device);
        }
        return result;
    }

    private static long invoke(MethodHandle function, Object... arguments) {
        try {
            return ((Number) function.invokeWithArguments(arguments)).longValue();
        } catch (Throwable thrown) {
            throw new IllegalStateException("cannot call the C library", thrown);
        }
    }

    @SuppressWarnings("restricted") // The JDK has no packet sockets.
    private static MethodHandle function(String name, FunctionDescriptor signature) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature);
    }
}
