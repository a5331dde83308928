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
            case Tag.EMPTY, Tag.PRESENT -> container("Optional", in.tag() == Tag.EMPTY ? 0 : 1);
            case Tag.LIST, Tag.SET, Tag.MAP ->
                container(in.tag() == Tag.MAP ? "Map" : tag == Tag.SET ? "Set" : "List", in.count());
            default -> Scalars.nameOf(shapes.any().read(in).getClass());
        };
    }

    /// An element that is an empty container itself shows less, so the longest label counts.
    private String container(String name, int elements) {
        in.enter();
        String longest = name;
        for (int left = elements; left > 0; left--) {
            String next = name.equals("Map") ? Form.label(name, label(), label()) : Form.label(name, label());
            longest = next.length() > longest.length() ? next : longest;
        }
        in.leave();
        return longest;
    }

    private String named(Definition definition) {
        Map<String, String> members = new LinkedHashMap<>();
        if (definition.tag() == Tag.RECORD) {
            in.enter();
            definition.members().forEach(field -> members.put(field, label()));
            in.leave();
        } else {
            definition.members().forEach(constant -> members.put(constant, Form.NO_LABEL));
        }
        if (definition.tag() == Tag.VALUE) {
            var _ = in.raw();
        }
        String type = naming.canonical(definition.type());
        forms.add(new Form(type, members));
        return type;
    }
}
