package dev.pando.core.wire;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The names of types and fields that the peer has defined in one session, by number; the counterpart of
/// [NamesSent]. Not thread-safe.
///
/// @hidden
public final class NamesReceived {

    @SuppressWarnings("ArrayRecordComponent") // nobody compares them
    private record Told(int tag, byte[] content) {}

    private @Nullable Told[] told = new @Nullable Told[Byte.SIZE];
    private @Nullable Definition[] found = new @Nullable Definition[Byte.SIZE];
    private @Nullable Definitions known;
    private int bytes;
    private boolean broken;

    /// Whether a frame has used an undefined number or an invalid definition. The two sides then disagree, and no
    /// later frame of the session can be trusted.
    public boolean isBroken() {
        return broken;
    }

    /// Reads the definitions at the start of a frame.
    ///
    /// @param names the definitions of this node's codec
    void learn(WireReader in, Definitions names) {
        if (names != known) {
            relate(names);
        }
        try {
            while (!in.atEnd() && in.peek() == Tag.NAME) {
                in.tag();
                learn(in.unsigned(), in.tag(), in.raw(), names);
            }
        } catch (WireException e) {
            broken = true;
            throw e;
        }
    }

    /// Resolves the names again after the node has registered more protocols and replaced its codec.
    private void relate(Definitions names) {
        for (int i = 0; i < told.length; i++) {
            Told each = told[i];
            found[i] = each == null ? null : names.find(each.tag, each.content, 0, each.content.length);
        }
        known = names;
    }

    private void learn(long number, int tag, byte[] content, Definitions names) {
        if (number < 1 || number > DefinitionNumbers.COUNT_MAX) {
            throw new WireException(
                    "a session numbers its names from 1 to " + DefinitionNumbers.COUNT_MAX + ", not " + number);
        }
        int index = (int) number;
        if (index >= told.length) {
            int length = Math.max(index + 1, 2 * told.length);
            told = Arrays.copyOf(told, length);
            found = Arrays.copyOf(found, length);
        }
        Told before = told[index];
        if (before == null) {
            bytes += content.length;
            if (bytes > DefinitionNumbers.BYTES_MAX) {
                throw new WireException("the names of a session may have " + DefinitionNumbers.BYTES_MAX + " bytes");
            }
            if (!Tag.isNamed(tag)) {
                throw new WireException("name " + number + " is of " + Tag.name(tag) + ", which has none");
            }
            found[index] = names.find(tag, content, 0, content.length);
            told[index] = new Told(tag, content);
        } else if (before.tag != tag || !Arrays.equals(before.content, content)) {
            throw new WireException("name " + number + " had another definition before");
        }
    }

    Definition definition(long number) {
        Definition definition = number > 0 && number < found.length ? found[(int) number] : null;
        if (definition == null) {
            broken = true;
            throw new WireException("name " + number + " was never defined in this session");
        }
        return definition;
    }
}
