package dev.pando.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// How to start another JVM with the JDK and the class path of this one.
public final class NodeJvm {

    /// The command line of a node.
    ///
    /// @param process what its log calls it
    public static List<String> command(String process, String logLevel, String... arguments) {
        List<String> flags = new ArrayList<>(flags(process, logLevel));
        flags.addAll(List.of("--add-opens", "java.base/java.lang=ALL-UNNAMED"));
        return java(flags, Main.class.getName(), List.of(arguments));
    }

    /// The flags of a node that runs on the JDK's scheduler and uses the JDK's blocking sockets.
    public static List<String> flags(String process, String logLevel) {
        return List.of(
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Djdk.serialFilter=!*",
                "--enable-native-access=ALL-UNNAMED",
                "-Dstderr.encoding=UTF-8",
                "-Dstdout.encoding=UTF-8",
                "-Dpando.process=" + process,
                "-Dpando.log=" + logLevel);
    }

    /// The command line of any program on the class path.
    public static List<String> java(List<String> flags, String main, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(flags);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main));
        command.addAll(arguments);
        return command;
    }

    private NodeJvm() {}
}
