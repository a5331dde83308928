package dev.pando.cli.imports;

import dev.pando.cli.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Keeps a command from overwriting a file that it reads, under whatever name or link.
final class OutputFiles {

    private final List<Path> taken = new ArrayList<>();

    OutputFiles(List<String> inputs, Optional<Path> layout, Optional<Path> token) {
        // The shell may have redirected standard input from a file.
        inputs.forEach(file -> taken.add(Path.of(file.equals(Spool.STANDARD_INPUT) ? "/dev/stdin" : file)));
        layout.ifPresent(taken::add);
        token.ifPresent(taken::add);
    }

    /// @throws UsageException if the file is an input or another output
    void claim(String option, @Nullable Path file) {
        if (file == null) {
            return;
        }
        if (taken.stream().anyMatch(other -> isSame(other, file))) {
            throw new UsageException(
                    option + ": " + file + " is a file that this command uses, and would be overwritten. Pass another");
        }
        taken.add(file);
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException _) {
            return one.toAbsolutePath()
                    .normalize()
                    .equals(other.toAbsolutePath().normalize());
        }
    }

    static void write(String option, Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UsageException(option + ": " + file + " cannot be written: " + e.getMessage(), e);
        }
    }
}
