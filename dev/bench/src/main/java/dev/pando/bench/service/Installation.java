package dev.pando.bench.service;

import dev.pando.bench.child.MeasuredJvm;
import dev.pando.cli.Main;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The class path and the JVM options with which the benchmark runs the `pando` command.
record Installation(List<Path> classPath, List<String> options) {

    static final String HEAP = "-Xmx512m";

    /// The build that runs the benchmark.
    static Installation current() throws IOException {
        List<Path> entries = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Path path = Path.of(entry).toAbsolutePath();
            entries.add(path);
            entries.addAll(libraries(path));
        }
        return new Installation(
                entries.stream().filter(Files::exists).distinct().toList(), List.of("-Djdk.serialFilter=!*"));
    }

    /// The entries of a jar's `Class-Path`.
    private static List<Path> libraries(Path entry) throws IOException {
        if (!Files.isRegularFile(entry)) {
            return List.of();
        }
        try (JarFile jar = new JarFile(entry.toFile())) {
            Attributes main = Objects.requireNonNullElseGet(jar.getManifest(), Manifest::new)
                    .getMainAttributes();
            return Stream.ofNullable(main.getValue(Attributes.Name.CLASS_PATH))
                    .flatMap(paths -> Arrays.stream(paths.split(" ", -1)))
                    .map(path -> Path.of(entry.toUri().resolve(path)))
                    .toList();
        }
    }

    /// The jars of another release, followed by this build's third-party libraries.
    Installation withRelease(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            Stream<Path> libraries = classPath.stream()
                    .filter(entry ->
                            isJar(entry) && !String.valueOf(entry.getFileName()).startsWith("pando-"));
            return new Installation(
                    Stream.concat(files.filter(Installation::isJar).sorted(), libraries)
                            .toList(),
                    options);
        }
    }

    /// An ahead-of-time cache cannot hold classes from a folder.
    boolean hasOnlyJars() {
        return classPath.stream().allMatch(Installation::isJar);
    }

    private static boolean isJar(Path file) {
        return file.toString().endsWith(".jar");
    }

    /// Creates an ahead-of-time cache as `build/launch` does, and returns an installation that uses it.
    Installation withCache(Path cache) throws IOException, InterruptedException {
        Path log = Path.of(cache + ".log");
        List<String> training = with("-XX:AOTCacheOutput=" + cache)
                .with("-XX:+UnlockDiagnosticVMOptions")
                .with("-XX:-AOTAdapterCaching")
                .command("dev.pando.cli.serve.TrainingRun", List.of());
        Process process = new ProcessBuilder(training)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (process.waitFor() != 0 || Files.notExists(cache)) {
            throw new IllegalStateException("the training run has failed:\n" + Files.readString(log));
        }
        // The JVM would silently ignore a cache that does not fit.
        return with("-XX:AOTCache=" + cache).with("-XX:AOTMode=on").with("-XX:+VerifySharedSpaces");
    }

    Installation forOneProcessor() {
        return new Installation(
                classPath,
                Stream.concat(options.stream(), MeasuredJvm.ONE_PROCESSOR.stream())
                        .toList());
    }

    private Installation with(String option) {
        return new Installation(
                classPath, Stream.concat(options.stream(), Stream.of(option)).toList());
    }

    List<String> command(List<String> arguments) {
        return command(Main.class.getName(), arguments);
    }

    private List<String> command(String main, List<String> arguments) {
        List<String> measured = MeasuredJvm.command(Main.class, HEAP, List.of(), OptionalInt.empty());
        List<String> command = new ArrayList<>(measured.subList(0, measured.indexOf("-cp")));
        command.addAll(options);
        command.add("-cp");
        command.add(classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        command.add(main);
        command.addAll(arguments);
        return command;
    }
}
