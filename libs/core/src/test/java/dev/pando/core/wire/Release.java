package dev.pando.core.wire;

import dev.pando.tools.Javac;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// One release of an application: types of package `shop`, compiled from source into a class loader of their own, so
/// that two releases of a type live side by side as they do in two nodes.
public final class Release extends ClassLoader {

    private static final Javac JAVAC = Javac.onTestClassPath();

    private final Map<String, byte[]> classes = new LinkedHashMap<>();
    private final Codec codec;

    private Release(Map<String, byte[]> classes, List<String> roots) throws ClassNotFoundException {
        super(Release.class.getClassLoader());
        this.classes.putAll(classes);
        List<Class<?>> types = new ArrayList<>();
        for (String root : roots) {
            types.add(loadClass("shop." + root));
        }
        codec = Codec.builder().roots(types.toArray(Class<?>[]::new)).build();
    }

    /// Compiles `public` types into the members of one class `shop.Shop`, and lists `Shop.Order`.
    public static Release of(String members) {
        return of(members, "Order");
    }

    /// As [#of(String)], and lists another type.
    public static Release of(String members, String root) {
        try {
            return new Release(compile("""
                package shop;
                import dev.pando.core.*;
                import java.math.*;
                import java.time.*;
                import java.util.*;
                public class Shop {
                %s
                }
                """.formatted(members)), List.of("Shop$" + root));
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    Codec codec() {
        return codec;
    }

    /// A value of a type of this release, by its record constructor.
    public Object make(String type, Object... fields) {
        try {
            Constructor<?> constructor = loadClass("shop.Shop$" + type).getDeclaredConstructors()[0];
            return constructor.newInstance(fields);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    /// A type of this release.
    public Class<?> type(String name) {
        try {
            return loadClass("shop.Shop$" + name);
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    /// What another release makes of a value of this one.
    Object sendTo(Release other, Object value) {
        return other.codec.decode(Object.class, codec.encode(value));
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] bytes = classes.get(name);
        if (bytes == null) {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, bytes, 0, bytes.length);
    }

    private static Map<String, byte[]> compile(String source) {
        return JAVAC.compileInMemory(List.of(Javac.source("shop/Shop", source)));
    }
}
