package dev.pando.bench.restart;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The software that the nodes of a measurement run.
///
/// @param jars a folder whose jars hide those of this build
public record Candidate(String name, Optional<Path> jars) {
    public static final Candidate PANDO = new Candidate("Pando", Optional.empty());
    public static final Candidate PEKKO = new Candidate("Pekko", Optional.empty());

    /// Another release of Pando. The node programs of this package use only the API of release 0.6.
    public static Candidate baseline(Path jars) {
        return new Candidate("baseline", Optional.of(jars));
    }

    boolean isPekko() {
        return equals(PEKKO);
    }

    /// Puts the jars first on the class path of a command line.
    List<String> command(List<String> java) {
        List<String> command = new ArrayList<>(java);
        int classPath = command.indexOf("-cp") + 1;
        jars.ifPresent(folder ->
                command.set(classPath, folder + File.separator + "*" + File.pathSeparator + command.get(classPath)));
        return command;
    }
}
