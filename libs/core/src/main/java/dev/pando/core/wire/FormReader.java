package dev.pando.core.wire;

import dev.pando.core.internal.schema.Form;
import dev.pando.core.internal.schema.Naming;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/// Collects the [Form]s of a frame. It runs none of the user's code.
record FormReader(WireReader in, Shapes shapes, Naming naming, SequencedSet<Form> forms) {

    static List<Form> read(Codec codec, Naming naming, byte[] stored) {
        var reader = new FormReader(
                new WireReader(stored, codec.definitions()), codec.shapes(), naming, new LinkedHashSet<>());
        reader.forms.addFirst(new Form(Form.ROOT, Collections.singletonMap(Form.ROOT, reader.label())));
        return List.copyOf(reader.forms);
    }

    /// Reads one value, and returns its label.
    private String label() {
        int tag = in.peek();
        return switch (tag) {
            case Tag.RECORD, Tag.ENUM, Tag.VALUE -> named(in.definition());
            case Tag.EMPTY, Tag.PRESENT -> lastOf(in.tag() == Tag.EMPTY ? 0 : 1);
            case Tag.LIST, Tag.SET, Tag.MAP -> lastOf((in.tag() == Tag.MAP ? 2L : 1L) * in.count());
            default -> Scalars.nameOf(shapes.any().read(in).getClass());
        };
    }

    private String lastOf(long values) {
        in.enter();
        String last = Form.NO_LABEL;
        for (long left = values; left > 0; left--) {
            last = label();
        }
        in.leave();
        return last;
    }

    private String named(Definition definition) {
        Map<String, String> members = new LinkedHashMap<>();
        for (String member : definition.members()) {
            members.put(member, lastOf(definition.tag() == Tag.RECORD ? 1 : 0));
        }
        if (definition.tag() == Tag.VALUE) {
            var _ = in.raw();
        }
        String type = naming.canonical(definition.type());
        forms.add(new Form(type, members));
        return type;
    }
}
