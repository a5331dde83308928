package dev.pando.bench.command;

import dev.pando.cli.NodeJvm;
import java.io.IOException;
import java.util.List;

/// Benchmarks of single operations, under JMH.
final class MicroBench {

    /// Runs them, with JMH's own output. In a process of its own, since JMH's forks report to it by Java
    /// serialization, which the `pando` command refuses.
    ///
    /// @param arguments as JMH's command line has them
    /// @return JMH's exit code
    static int run(List<String> arguments) throws IOException, InterruptedException {
        return new ProcessBuilder(NodeJvm.java(List.of(), "org.openjdk.jmh.Main", arguments))
                .inheritIO()
                .start()
                .waitFor();
    }

    private MicroBench() {}
}
