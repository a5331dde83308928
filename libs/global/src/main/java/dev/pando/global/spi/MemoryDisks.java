package dev.pando.global.spi;

import dev.pando.core.NodeName;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/// Disks in memory that outlive the nodes of a simulation, and lose what a disk may lose when the power fails.
///
/// For one thread at a time, as the processes of a simulation are.
public final class MemoryDisks {

    private final Map<String, Memory> disks = new TreeMap<>();
    private final Set<NodeName> broken = new TreeSet<>();
    private final RandomGenerator random;

    /// @param random decides how much unsynced data survives
    public MemoryDisks(RandomGenerator random) {
        this.random = random;
    }

    /// The disk of a voter. One that was not closed has lost its power.
    public Disk open(NodeName voter, String registry) {
        Memory disk = disks.computeIfAbsent(voter + "/" + registry, name -> new Memory(name, voter));
        disk.open();
        return disk;
    }

    /// Empties the disks of a voter, as an operator does who replaces the machine.
    public void wipe(NodeName voter) {
        disks.keySet().removeIf(name -> name.startsWith(voter + "/"));
    }

    /// Makes later writes to the voter's disks fail, wholly or in part, until they are repaired.
    public void damage(NodeName voter) {
        broken.add(voter);
    }

    public void repair(NodeName voter) {
        broken.remove(voter);
    }

    private final class Memory implements Disk {
        private final String name;
        private final NodeName voter;
        private final ByteArrayOutputStream content = new ByteArrayOutputStream();
        private int forced;
        private boolean open;

        Memory(String name, NodeName voter) {
            this.name = name;
            this.voter = voter;
        }

        /// Unsynced data that survives is still not synced, and can be lost at the next crash.
        void open() {
            if (open) {
                cut(forced + random.nextInt(content.size() - forced + 1));
            }
            open = true;
        }

        private void cut(int length) {
            byte[] left = Arrays.copyOf(content.toByteArray(), length);
            content.reset();
            content.writeBytes(left);
        }

        @Override
        public byte[] read() {
            return content.toByteArray();
        }

        private void requireSound() throws IOException {
            if (!open) {
                throw new IOException(this + " is closed");
            }
            if (broken.contains(voter)) {
                throw new IOException(this + " has failed");
            }
        }

        @Override
        public void append(byte[] bytes) throws IOException {
            if (open && broken.contains(voter)) {
                content.write(bytes, 0, random.nextInt(bytes.length + 1));
            }
            requireSound();
            content.writeBytes(bytes);
        }

        @Override
        public void force() throws IOException {
            requireSound();
            forced = content.size();
        }

        @Override
        public void replace(byte[] next) throws IOException {
            requireSound();
            content.reset();
            content.writeBytes(next);
            forced = next.length;
        }

        @Override
        public void close() {
            open = false;
        }

        @Override
        public String toString() {
            return "the disk " + name;
        }
    }
}
