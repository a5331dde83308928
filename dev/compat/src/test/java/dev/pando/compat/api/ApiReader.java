package dev.pando.compat.api;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Reads the public API from class files.
///
/// Members that a public type inherits from a type that programs cannot name are listed as its own.
final class ApiReader {

    /// A case of a sealed type that programs cannot name, so that their `switch` needs a default anyway.
    static final String HIDDEN = "(hidden)";

    private static final Set<AccessFlag> FLAGS = EnumSet.of(
            AccessFlag.PUBLIC,
            AccessFlag.PROTECTED,
            AccessFlag.STATIC,
            AccessFlag.FINAL,
            AccessFlag.VARARGS,
            AccessFlag.ABSTRACT,
            AccessFlag.INTERFACE,
            AccessFlag.ANNOTATION,
            AccessFlag.ENUM);

    /// Every type has them, whether it declares them or not.
    private static final Set<String> OF_EVERY_OBJECT =
            Set.of("equals (Ljava/lang/Object;)Z", "hashCode ()I", "toString ()Ljava/lang/String;");

    private final Map<String, ClassModel> classes = new TreeMap<>();

    private ApiReader(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file :
                    (Iterable<Path>) files.filter(path -> path.toString().endsWith(".class"))::iterator) {
                ClassModel type = ClassFile.of().parse(file);
                classes.put(name(type.thisClass()), type);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The public types of a folder with class files, by name.
    static SortedMap<String, ApiType> read(Path folder) {
        ApiReader reader = new ApiReader(folder);
        SortedMap<String, ApiType> types = new TreeMap<>();
        reader.classes.forEach((name, type) -> {
            if (reader.isVisible(name)) {
                SortedMap<String, String> members = new TreeMap<>();
                reader.addMembers(type, members);
                reader.addShape(type, members);
                types.put(name, new ApiType(name, words(reader.flags(type)), members));
            }
        });
        return types;
    }

    /// Types of other modules are taken for visible.
    private boolean isVisible(String name) {
        ClassModel type = classes.get(name);
        if (type == null) {
            return true;
        }
        Optional<InnerClassInfo> nesting = nesting(type);
        boolean reachable = nesting.isEmpty()
                || nesting.get()
                        .outerClass()
                        .filter(outer -> isVisible(name(outer)))
                        .isPresent();
        return reachable && isOpen(flags(type)) && !isInternal(name);
    }

    /// The packages of types that are public only because other packages of ours use them.
    private static boolean isInternal(String name) {
        return name.contains(".internal.");
    }

    private static Optional<InnerClassInfo> nesting(ClassModel type) {
        return type.findAttribute(Attributes.innerClasses()).stream()
                .flatMap(attribute -> attribute.classes().stream())
                .filter(inner -> inner.innerClass().equals(type.thisClass()))
                .findFirst();
    }

    /// Those of a nested type are kept beside it.
    private Set<AccessFlag> flags(ClassModel type) {
        return nesting(type)
                .map(InnerClassInfo::flags)
                .orElseGet(() -> type.flags().flags());
    }

    private void addShape(ClassModel type, SortedMap<String, String> members) {
        type.findAttribute(Attributes.signature())
                .ifPresent(signature ->
                        members.put("signature", signature.signature().stringValue()));
        type.findAttribute(Attributes.record())
                .ifPresent(components -> members.put(
                        "record",
                        components.components().stream()
                                .map(component -> component.name().stringValue())
                                .collect(joining(" "))));
        type.findAttribute(Attributes.permittedSubclasses())
                .ifPresent(permitted -> permitted.permittedSubclasses().stream()
                        .map(ApiReader::name)
                        .map(name -> isVisible(name) ? name : HIDDEN)
                        .forEach(name -> members.put("permits " + name, "")));
    }

    private void addMembers(ClassModel type, SortedMap<String, String> members) {
        for (FieldModel field : type.fields()) {
            add(
                    members,
                    "field " + field.fieldName().stringValue() + " "
                            + field.fieldType().stringValue(),
                    field.flags().flags(),
                    properties(field) + constant(field));
        }
        for (MethodModel method : type.methods()) {
            String member = method.methodName().stringValue() + " "
                    + method.methodType().stringValue();
            if (!OF_EVERY_OBJECT.contains(member)) {
                add(members, "method " + member, flags(method), properties(method) + exceptions(method));
            }
        }
        type.superclass().ifPresent(supertype -> addSupertype("extends ", supertype, members));
        type.interfaces().forEach(supertype -> addSupertype("implements ", supertype, members));
    }

    private void addSupertype(String word, ClassEntry supertype, SortedMap<String, String> members) {
        String name = name(supertype);
        if (name.equals("java.lang.Object")) {
            return;
        }
        if (isVisible(name)) {
            members.putIfAbsent(word + name, "");
        } else {
            Optional.ofNullable(classes.get(name)).ifPresent(hidden -> addMembers(hidden, members));
        }
    }

    private static void add(
            SortedMap<String, String> members, String key, Collection<AccessFlag> flags, String properties) {
        if (isOpen(flags) && !flags.contains(AccessFlag.SYNTHETIC)) {
            members.putIfAbsent(key, words(flags) + properties);
        }
    }

    /// An element of an annotation that has a default value is, to programs, as good as a method with a body.
    private static Set<AccessFlag> flags(MethodModel method) {
        Set<AccessFlag> flags = new HashSet<>(method.flags().flags());
        if (method.findAttribute(Attributes.annotationDefault()).isPresent()) {
            flags.remove(AccessFlag.ABSTRACT);
        }
        return flags;
    }

    private static boolean isOpen(Collection<AccessFlag> flags) {
        return flags.contains(AccessFlag.PUBLIC) || flags.contains(AccessFlag.PROTECTED);
    }

    private static String words(Collection<AccessFlag> flags) {
        return FLAGS.stream()
                .filter(flags::contains)
                .map(flag -> flag.name().toLowerCase(Locale.ROOT))
                .collect(joining(" "));
    }

    private static String properties(AttributedElement member) {
        return member.findAttribute(Attributes.signature())
                .map(signature -> " signature=" + signature.signature().stringValue())
                .orElse("");
    }

    private static String exceptions(MethodModel method) {
        return method.findAttribute(Attributes.exceptions())
                .map(thrown -> " throws="
                        + thrown.exceptions().stream().map(ApiReader::name).collect(joining(",")))
                .orElse("");
    }

    /// The compiler copies such a value into the programs that use it.
    private static String constant(FieldModel field) {
        return field.findAttribute(Attributes.constantValue())
                .map(value ->
                        " value=" + value.constant().constantValue().toString().replace(" ", "\\s"))
                .orElse("");
    }

    private static String name(ClassEntry type) {
        return type.asInternalName().replace('/', '.');
    }
}
