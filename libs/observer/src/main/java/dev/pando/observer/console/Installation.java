package dev.pando.observer.console;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The machine and the build of this JVM's application. Both are read once.
final class Installation {

    private static final Logger log = LoggerFactory.getLogger(Console.class);

    static final Optional<String> HOST = host();

    static final Optional<String> BUILD =
            build(System.getProperty("sun.java.command", ""), System.getProperty("java.class.path", ""));

    private Installation() {}

    /// `InetAddress.getLocalHost` would ask DNS, which can block for seconds.
    private static Optional<String> host() {
        try {
            return Optional.of(
                    Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
        } catch (IOException _) {
            return Optional.ofNullable(System.getenv("HOSTNAME"))
                    .or(() -> Optional.ofNullable(System.getenv("COMPUTERNAME")));
        }
    }

    /// The `Implementation-Version` of the jar or folder that has the main class.
    ///
    /// @param command the main jar, `CLASS` or `MODULE/CLASS`, followed by the arguments
    static Optional<String> build(String command, String classPath) {
        try {
            boolean runsJar = classPath.matches(".*\\.[jw]ar") && command.startsWith(classPath);
            return (runsJar ? manifestOfJar(classPath) : manifestOfClass(command.split(" ", 2)[0]))
                    .map(manifest -> manifest.getMainAttributes().getValue(Attributes.Name.IMPLEMENTATION_VERSION));
        } catch (IOException | IllegalArgumentException e) {
            log.debug("the application has no readable manifest", e);
            return Optional.empty();
        }
    }

    private static Optional<Manifest> manifestOfJar(String path) throws IOException {
        try (JarFile jar = new JarFile(path)) {
            return Optional.ofNullable(jar.getManifest());
        }
    }

    private static Optional<Manifest> manifestOfClass(String main) throws IOException {
        String file = main.substring(main.indexOf('/') + 1).replace('.', '/') + ".class";
        URL found = ClassLoader.getSystemResource(file);
        if (found == null) {
            return Optional.empty();
        }
        URI manifest = URI.create(found.toString().replace(file, JarFile.MANIFEST_NAME));
        try (InputStream in = manifest.toURL().openStream()) {
            return Optional.of(new Manifest(in));
        }
    }
}
