package dev.pando.cli.node;

import java.util.Map;
import jdk.jshell.execution.LocalExecutionControl;
import jdk.jshell.spi.ExecutionControl;
import jdk.jshell.spi.ExecutionControlProvider;
import jdk.jshell.spi.ExecutionEnv;

/// Runs snippets in this JVM, with the application's classes that the node has registered. JShell's own engine `local`
/// would load a second copy of them.
public final class ShellEngine implements ExecutionControlProvider {

    static final String NAME = "pando";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public ExecutionControl generate(ExecutionEnv environment, Map<String, String> parameters) {
        return new LocalExecutionControl(NodeShell.loader());
    }
}
