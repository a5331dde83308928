package dev.pando.compat.cluster;

import dev.pando.tools.LoggedProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Starts a [Member] in a JVM of its own.
final class MemberJvm {

    /// JGroups warns of each try to join while a coordinator is busy, and MicroRaft of each moment without a leader.
    /// Neither is a fault here.
    private static final List<String> ONLY_ERRORS = List.of("org.jgroups", "io.microraft");

    /// @param folder for what it reads and writes; a later start of the same node finds its voter's log there
    static LoggedProgram start(Build build, Path folder, String name, int port, List<String> hosts) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                name, folder.resolve("cookie").toString(), folder.resolve(name).toString(), Integer.toString(port)));
        arguments.addAll(hosts);
        return LoggedProgram.start(folder, name, ONLY_ERRORS, build.classPath(), Member.class, arguments);
    }

    private MemberJvm() {}
}
