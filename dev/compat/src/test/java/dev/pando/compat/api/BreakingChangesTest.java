package dev.pando.compat.api;

import static java.util.stream.Collectors.toUnmodifiableSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.pando.tools.Javac;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Each kind of break is refused, and named, and each kind of growth passes.
@Tag("slow")
final class BreakingChangesTest {

    /// @param types what was released, and what became of it: members of an interface, hence public and static.
    ///     `Config` and `Choice` are listed as types that may grow.
    /// @param refused how the message begins, without the package; empty for a change that passes
    private record Change(String types, String changed, String refused) {}

    private static Change breaks(String types, String changed, String refused) {
        return new Change(types, changed, refused);
    }

    private static Change passes(String types, String changed) {
        return new Change(types, changed, "");
    }

    private static final List<Change> CHANGES = List.of(
            // Members.
            breaks("class A { public void a() {} }", "class A {}", "A.a(): method removed"),
            breaks("class A { public void a(int x) {} }", "class A { public void a(long x) {} }", "A.a(int): method"),
            breaks(
                    "class A { public Object a() { return 1; } }",
                    "class A { public Integer a() { return 1; } }",
                    "A.a(): method return type changed"),
            breaks(
                    "class A { public void a(List<String> x) {} }",
                    "class A { public void a(List<Integer> x) {} }",
                    "A.a(java.util.List): method parameter generics changed"),
            breaks(
                    "interface A { List<String> a(); }",
                    "interface A { List<Integer> a(); }",
                    "A.a(): method return type generics changed"),
            breaks(
                    "class A { public void a() {} }",
                    "class A { public void a() throws IOException {} }",
                    "A.a(): method now throws checked exception"),
            breaks("class A { public void a() {} }", "class A { protected void a() {} }", "A.a(): method less"),
            breaks("class A { public void a() {} }", "class A { public final void a() {} }", "A.a(): method now final"),
            breaks("class A { public A(int x) {} }", "class A { public A() {} }", "A(int): constructor removed"),
            breaks(
                    "class A { public static final Object X = 1; }",
                    "class A { public static final String X = \"\"; }",
                    "A.X: field type changed"),
            breaks(
                    "class A { public static final int X = 1; }",
                    "class A { public static final int X = 2; }",
                    "A.X: no longer 1"),
            breaks("@interface A {}", "@interface A { int a(); }", "A.a(): method abstract added to class"),
            passes("@interface A {}", "@interface A { int a() default 1; }"),
            passes("class A { public A() {} }", "class A { public A() {} public A(int x) {} public void a() {} }"),
            passes(
                    "class A { public void a(int x) {} }",
                    "class A { public void a(int x) {} public void a(long x) {} }"),
            passes(
                    "class A {} class B extends A { public void a() {} }",
                    "class A { public void a() {} } class B extends A {}"),
            passes("class A { public void a() {} void b() {} }", "class A { @Deprecated public void a() {} }"),
            // Types.
            breaks("class A {} class B {}", "class A {}", "B: class removed"),
            breaks("class A {}", "final class A {}", "A: class now not extendable"),
            breaks(
                    "class A implements Runnable { public void run() {} }",
                    "class A { public void run() {} }",
                    "A: interface removed"),
            breaks("class A<T> {}", "class A<T extends Number> {}", "A: class generic template changed"),
            breaks(
                    "interface Q<T> {} record A() implements Q<String> {}",
                    "interface Q<T> {} record A() implements Q<Integer> {}",
                    "A: no longer a"),
            passes("class A {}", "class A implements Runnable { public void run() {} } class B {}"),
            passes("class A { private A() {} }", "final class A { private A() {} }"),
            // Interfaces that programs implement.
            breaks("interface A {}", "interface A { void a(); }", "A.a(): method added to interface"),
            breaks("interface A {}", "interface A extends Runnable {}", "A: method abstract added in"),
            breaks("interface A { default void a() {} }", "interface A { void a(); }", "A.a(): method now abstract"),
            breaks(
                    "abstract class A {}",
                    "abstract class A { public abstract void a(); }",
                    "A.a(): method abstract added to class"),
            breaks(
                    "interface A { record R() implements A {} }",
                    "sealed interface A { record R() implements A {} }",
                    "A: now sealed"),
            breaks(
                    "sealed interface A { non-sealed interface B extends A {} }",
                    "sealed interface A { void a(); non-sealed interface B extends A {} }",
                    "A.a(): method added"),
            passes(
                    "interface A { void a(); }",
                    "interface A { default void a() {} default void b() {} static void c() {} }"),
            passes(
                    "sealed interface A { record R() implements A {} }",
                    "sealed interface A { void a(); record R() implements A { public void a() {} } }"),
            passes("sealed interface A { record R() implements A {} }", "interface A { record R() implements A {} }"),
            // Types over which programs switch.
            breaks(
                    "sealed interface A { record R() implements A {} }",
                    "sealed interface A { record R() implements A {} record S() implements A {} }",
                    "A: new case"),
            breaks("enum A { X }", "enum A { X, Y }", "A: new case Y"),
            breaks("enum Choice { X, Y }", "enum Choice { X }", "Choice.Y: field removed"),
            passes("enum Choice { X }", "enum Choice { X, Y }"),
            passes(
                    "sealed interface Choice { record R() implements Choice {} }",
                    "sealed interface Choice { record R() implements Choice {} record S() implements Choice {} }"),
            // Types that programs cannot name.
            breaks(
                    "class W { static class S { public void a() {} } public static class A extends S {} }",
                    "class W { static class S {} public static class A extends S {} }",
                    "W$A.a(): method removed"),
            passes(
                    "class W { public sealed interface A {} record R() implements A {} }",
                    "class W { public sealed interface A {} record R() implements A {} public record S() implements A"
                            + " {} }"),
            passes("class W { static class S { public void a() {} } }", "class W {}"),
            // Records.
            breaks(
                    "record A(int a) {}",
                    "record A(int a, int b) { public A(int a) { this(a, 0); } }",
                    "A: components [a] are now [a, b]"),
            breaks("record A(int a, int b) {}", "record A(int b, int a) {}", "A: components [a, b] are now [b, a]"),
            breaks("record Config(int a) {}", "record Config(int a, int b) {}", "Config(int): constructor removed"),
            breaks("record Config(int a, int b) {}", "record Config(int b, int a) {}", "Config: components"),
            passes("record Config(int a) {}", "record Config(int a, int b) { public Config(int a) { this(a, 0); } }"));

    @TestFactory
    Stream<DynamicTest> changes(@TempDir Path folder) {
        SortedMap<String, ApiType> former = compile(folder.resolve("former"), Change::types);
        SortedMap<String, ApiType> today = compile(folder.resolve("today"), Change::changed);
        Set<String> growing = IntStream.range(0, CHANGES.size())
                .boxed()
                .flatMap(i -> Stream.of(prefix(i) + "Config", prefix(i) + "Choice"))
                .collect(toUnmodifiableSet());

        // Also through the text that is kept.
        List<String> breaks = Compatibility.breaks(ApiType.parse(ApiType.lines(former)), today, growing);

        Stream<DynamicTest> changes = IntStream.range(0, CHANGES.size()).mapToObj(i -> {
            Change change = CHANGES.get(i);
            List<String> found = breaks.stream()
                    .filter(line -> line.startsWith(prefix(i)))
                    .map(line -> line.substring(prefix(i).length()))
                    .toList();
            return dynamicTest(change.types + " -> " + change.changed, () -> {
                if (change.refused.isEmpty()) {
                    assertThat(found).isEmpty();
                } else {
                    assertThat(found).anyMatch(line -> line.startsWith(change.refused));
                }
            });
        });
        return Stream.concat(changes, Stream.of(dynamicTest("a release adds and loses nothing", () -> {
            IntStream.range(0, CHANGES.size())
                    .filter(i -> !CHANGES.get(i).refused.isEmpty())
                    .forEach(i -> List.of(former, today)
                            .forEach(types -> types.keySet().removeIf(name -> name.startsWith(prefix(i)))));
            SortedMap<String, ApiType> released = ApiType.release(former, today);
            assertThat(released).containsKeys(today.keySet().toArray(String[]::new));
            today.forEach((name, type) ->
                    assertThat(released.get(name)).extracting(ApiType::cases).isEqualTo(type.cases()));
            assertThat(Compatibility.breaks(former, released, growing)).isEmpty();
            assertThat(Compatibility.breaks(released, today, growing)).isEmpty();
        })));
    }

    @Test
    void leavesOutInternalPackages(@TempDir Path folder) {
        Javac.on("")
                .compile(
                        folder,
                        List.of(
                                Javac.source("a/Open", "package a; public class Open {}"),
                                Javac.source("a/internal/Machine", "package a.internal; public class Machine {}"),
                                Javac.source("a/internal/b/Part", "package a.internal.b; public class Part {}")));

        assertThat(ApiReader.read(folder)).containsOnlyKeys("a.Open");
    }

    private static String prefix(int change) {
        return "Change" + change + "$";
    }

    /// All at once: starting the compiler takes longer than compiling.
    private static SortedMap<String, ApiType> compile(Path folder, Function<Change, String> types) {
        List<JavaFileObject> sources = IntStream.range(0, CHANGES.size())
                .mapToObj(i -> Javac.source(
                        "Change" + i,
                        "import java.io.*; import java.util.*; public interface Change" + i + " { "
                                + types.apply(CHANGES.get(i)) + " }"))
                .toList();
        Javac.on("").compile(folder, sources);
        return ApiReader.read(folder);
    }
}
