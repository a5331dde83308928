package dev.pando.cluster.discovery;

/// The result of decoding a packet.
sealed interface DecodedPacket permits Heartbeat, DecodedPacket.Refused {

    /// It is ignored.
    ///
    /// @param why for the log; contains no text from the sender
    record Refused(Kind kind, String why) implements DecodedPacket {}

    /// Why a packet is ignored.
    enum Kind {
        /// It is not of this protocol, or of another version of it.
        FOREIGN,
        /// It was made with another secret, or with none, or changed on its way.
        SECRET,
        /// Its time is too far from this node's.
        TIME,
        /// It is a replay: this packet or a later one was received before.
        REPEATED,
        /// The node it names can be reached on its own machine only, which is another one.
        ELSEWHERE,
        /// The table of known nodes is full.
        FULL
    }
}
