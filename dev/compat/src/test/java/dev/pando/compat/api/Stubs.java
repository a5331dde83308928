package dev.pando.compat.api;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassSignature;
import java.lang.classfile.MethodSignature;
import java.lang.classfile.Signature;
import java.lang.classfile.attribute.ExceptionsAttribute;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.attribute.PermittedSubclassesAttribute;
import java.lang.classfile.attribute.RecordAttribute;
import java.lang.classfile.attribute.RecordComponentInfo;
import java.lang.classfile.attribute.SignatureAttribute;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;

/// Makes class files without code from the text of an API, for whatever compiles against it or compares it.
public final class Stubs {

    private Stubs() {}

    /// A jar with the types.
    static byte[] jar(Collection<ApiType> types) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JarOutputStream jar = new JarOutputStream(bytes)) {
            for (ApiType type : types) {
                jar.putNextEntry(new JarEntry(type.name().replace('.', '/') + ".class"));
                jar.write(ClassFile.of().build(ClassDesc.of(type.name()), stub -> describe(type, types, stub)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void describe(ApiType type, Collection<ApiType> types, ClassBuilder stub) {
        stub.withFlags(flags(type.properties()) & ~AccessFlag.STATIC.mask());
        type.named("extends").forEach(name -> stub.withSuperclass(ClassDesc.of(name)));
        stub.withInterfaceSymbols(descriptors(type.named("implements").stream()));
        type.members().forEach((key, properties) -> {
            List<String> words = ApiType.words(key);
            switch (words.getFirst()) {
                case "signature" -> stub.with(SignatureAttribute.of(ClassSignature.parseFrom(properties)));
                case "field" -> addField(stub, words.get(1), words.get(2), properties);
                case "method" -> addMethod(stub, words.get(1), words.get(2), properties);
                default -> {}
            }
        });
        if (type.isRecord()) {
            stub.with(RecordAttribute.of(type.components().stream()
                    .map(component -> component(type, component))
                    .toList()));
        }
        if (type.isSealed()) {
            stub.with(PermittedSubclassesAttribute.ofSymbols(
                    descriptors(type.named("permits").stream().filter(name -> !name.equals(ApiReader.HIDDEN)))));
        }
        stub.with(InnerClassesAttribute.of(types.stream()
                .filter(inner -> inner.equals(type) || inner.name().startsWith(type.name() + "$"))
                .flatMap(inner -> nesting(inner).stream())
                .toList()));
    }

    private static Optional<InnerClassInfo> nesting(ApiType type) {
        int end = type.name().lastIndexOf('$');
        return end < 0
                ? Optional.empty()
                : Optional.of(InnerClassInfo.of(
                        ClassDesc.of(type.name()),
                        Optional.of(ClassDesc.of(type.name().substring(0, end))),
                        Optional.of(type.name().substring(end + 1)),
                        flags(type.properties())));
    }

    /// Its type is that of its accessor.
    private static RecordComponentInfo component(ApiType type, String component) {
        Map.Entry<String, String> accessor = type.members().tailMap("method " + component + " ()").entrySet().stream()
                .findFirst()
                .orElseThrow();
        String descriptor = accessor.getKey().substring(accessor.getKey().indexOf(')') + 1);
        return RecordComponentInfo.of(
                component,
                ClassDesc.ofDescriptor(descriptor),
                property(accessor.getValue(), "signature")
                        .map(text -> SignatureAttribute.of(Signature.parseFrom(text.substring(text.indexOf(')') + 1))))
                        .toArray(SignatureAttribute[]::new));
    }

    private static void addField(ClassBuilder stub, String name, String type, String properties) {
        stub.withField(name, ClassDesc.ofDescriptor(type), field -> {
            field.withFlags(flags(properties));
            property(properties, "signature")
                    .forEach(text -> field.with(SignatureAttribute.of(Signature.parseFrom(text))));
        });
    }

    private static void addMethod(ClassBuilder stub, String name, String type, String properties) {
        stub.withMethod(name, MethodTypeDesc.ofDescriptor(type), flags(properties), method -> {
            property(properties, "signature")
                    .forEach(text -> method.with(SignatureAttribute.of(MethodSignature.parseFrom(text))));
            property(properties, "throws")
                    .forEach(names ->
                            method.with(ExceptionsAttribute.ofSymbols(descriptors(Stream.of(names.split(","))))));
        });
    }

    private static List<ClassDesc> descriptors(Stream<String> names) {
        return names.map(ClassDesc::of).toList();
    }

    private static Stream<String> property(String properties, String name) {
        return ApiType.words(properties).stream()
                .filter(word -> word.startsWith(name + "="))
                .map(word -> word.substring(name.length() + 1));
    }

    private static int flags(String properties) {
        return ApiType.words(properties).stream()
                .filter(word -> !word.contains("="))
                .mapToInt(word ->
                        AccessFlag.valueOf(word.toUpperCase(Locale.ROOT)).mask())
                .reduce(0, (all, flag) -> all | flag);
    }
}
