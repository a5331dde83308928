package dev.pando.proof.chaos.testbed;

import dev.pando.core.Pid;

/// Checksums of a node's names at one moment. They are additive, so the sum of what all nodes hold can be compared
/// with what each finds.
///
/// @param nanos of the machine's monotonic clock, which all processes share
/// @param before the time of the previous sample
/// @param held the names of the node's living processes that were neither released nor lost
/// @param found the names that the node finds in the whole cluster
/// @param heard the copy that a local listener keeps, without values
public record Sample(long nanos, long before, Sum held, Sum found, Sum heard) {

    /// Of a set of names, whatever their order.
    ///
    /// @param holders of keys and who holds them
    /// @param values of keys and their values
    public record Sum(int count, long holders, long values) {

        public static final Sum NONE = new Sum(0, 0, 0);

        public Sum plus(Sum other) {
            return new Sum(count + other.count, holders + other.holders, values + other.values);
        }

        public Sum plus(String key, Pid holder, int value) {
            return plus(new Sum(1, hash(key, holder), mix(key.hashCode() + mix(value))));
        }

        public Sum plus(String key, Pid holder) {
            return plus(new Sum(1, hash(key, holder), 0));
        }

        boolean isOfSameHolders(Sum other) {
            return count == other.count && holders == other.holders;
        }

        private static long hash(String key, Pid holder) {
            long node = holder.node().toString().hashCode() + holder.incarnation();
            return mix(key.hashCode() + mix(holder.serial() + mix(node)));
        }

        /// Spreads what is alike (the finalizer of MurmurHash3).
        private static long mix(long value) {
            long mixed = (value ^ (value >>> 33)) * 0xFF51AFD7ED558CCDL;
            mixed = (mixed ^ (mixed >>> 33)) * 0xC4CEB9FE1A85EC53L;
            return mixed ^ (mixed >>> 33);
        }
    }

    /// Whether nothing has changed since the other.
    boolean isLike(Sample other) {
        return held.equals(other.held) && found.equals(other.found) && heard.equals(other.heard);
    }
}
