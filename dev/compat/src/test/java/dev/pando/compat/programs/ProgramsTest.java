package dev.pando.compat.programs;

import dev.pando.compat.api.ReleasedApi;
import dev.pando.tools.Javac;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compiles the programs of this package against the last release and runs them on today's classes.
///
/// That they compile against today's classes as well is shown by the build itself.
@Tag("slow")
final class ProgramsTest {

    private static final Path SOURCES = Path.of("src", "test", "java", "dev", "pando", "compat", "programs");

    @TempDir
    private static Path folder;

    @BeforeAll
    static void compile() throws IOException {
        String libraries = Stream.of(Assertions.class, MeterRegistry.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .map(URL::getPath)
                .reduce("", (all, path) -> all + path + File.pathSeparator);
        try (Stream<Path> files = Files.list(SOURCES)) {
            List<Path> programs = files.filter(file -> file.toString().endsWith("Program.java"))
                    .toList();
            Javac.on(ReleasedApi.classPath(folder) + libraries)
                    .compileFiles(Files.createDirectory(folder.resolve("classes")), programs);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"AuctionProgram", "ShopProgram", "WarehouseProgram"})
    void runs(String program) throws Throwable {
        URL classes = folder.resolve("classes").toUri().toURL();
        try (Programs loader = new Programs(classes)) {
            loader.loadClass(ProgramsTest.class.getPackageName() + "." + program)
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) new String[0]);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /// Takes the programs from their folder, although the class path has them, too.
    private static final class Programs extends URLClassLoader {

        Programs(URL classes) {
            super(new URL[] {classes}, ProgramsTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                if (findLoadedClass(name) == null && name.startsWith(ProgramsTest.class.getPackageName())) {
                    return findClass(name);
                }
                return super.loadClass(name, resolve);
            }
        }
    }
}
