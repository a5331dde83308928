package dev.pando.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A folder for the files of the nodes of one run, such as the logs of voters. It is named after this process, so
/// that a later run can remove it when this one is killed.
public final class TemporaryFolder implements AutoCloseable {

    private static final Path ROOT = Path.of(System.getProperty("java.io.tmpdir"));
    private static final Pattern OURS = Pattern.compile("pando-[a-z]+-(\\d+)-\\d+");
    private static final Set<Path> open = ConcurrentHashMap.newKeySet();

    private final Path path;

    private TemporaryFolder(Path path) {
        this.path = path;
    }

    /// Creates an empty folder that only this user can read, and removes the folders that the user's killed runs
    /// have left behind.
    ///
    /// @param what it is for, in lower-case letters
    /// @throws IOException when the system's folder for temporary files cannot be used
    public static synchronized TemporaryFolder create(String what) throws IOException {
        String prefix = "pando-" + what + "-" + ProcessHandle.current().pid() + "-";
        if (!OURS.matcher(prefix + "0").matches()) {
            throw new IllegalArgumentException("what: '" + what + "'; use lower-case letters");
        }
        sweep();
        Path path = Files.createTempDirectory(ROOT, prefix);
        open.add(path);
        return new TemporaryFolder(path);
    }

    private static void sweep() throws IOException {
        List<Path> all;
        try (Stream<Path> files = Files.list(ROOT)) {
            all = files.toList();
        }
        for (Path file : all) {
            Matcher ours = OURS.matcher(file.getFileName().toString());
            if (ours.matches() && !isUsed(file, Long.parseLong(ours.group(1)))) {
                try {
                    remove(file);
                } catch (IOException | UncheckedIOException e) {
                    // Another user's, or another run removes it just now.
                }
            }
        }
    }

    /// In a container each run may have the same process id.
    private static boolean isUsed(Path folder, long pid) {
        return pid == ProcessHandle.current().pid()
                ? open.contains(folder)
                : ProcessHandle.of(pid).isPresent();
    }

    public Path path() {
        return path;
    }

    /// Removes a file or folder in it, if there is one, with all that it holds.
    public void remove(String name) throws IOException {
        remove(path.resolve(name));
    }

    private static void remove(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    /// Removes it with all that it holds.
    @Override
    public void close() {
        try {
            remove(path);
            open.remove(path);
        } catch (IOException e) {
            throw new UncheckedIOException(path + " cannot be removed", e);
        }
    }
}
