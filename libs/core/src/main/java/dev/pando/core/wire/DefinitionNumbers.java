package dev.pando.core.wire;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Numbers the [Definition]s that a node can write, so that frames carry a number in place of type and field
/// names.
///
/// A number is the same in all sessions of the node and never changes while it runs. A codec that lists more types than
/// an earlier one continues its numbers. Definitions beyond the limits of a session's table have no number, and are
/// written out in each frame.
final class DefinitionNumbers {

    static final int COUNT_MAX = 4096;
    static final int BYTES_MAX = 1 << 20;

    private record Key(int tag, String type, List<String> members) {}

    private final Map<Key, Integer> numbers = new HashMap<>();
    private int bytes;

    /// The number of a definition, from 1; 0 when it has none.
    synchronized int of(Definition definition) {
        Key key = new Key(definition.tag(), definition.type(), definition.members());
        Integer known = numbers.get(key);
        if (known != null) {
            return known;
        }
        int size = definition.content().length;
        if (numbers.size() == COUNT_MAX || bytes + size > BYTES_MAX) {
            return 0;
        }
        bytes += size;
        int number = numbers.size() + 1;
        numbers.put(key, number);
        return number;
    }
}
