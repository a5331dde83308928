package dev.pando.cli.demo;

import dev.pando.cli.Main;
import java.io.IOException;
import java.io.OutputStream;

/// The `pando` command in the JVM of a [Centre]. It halts when its standard input ends, so it cannot outlive the
/// demo.
final class CentreMain {

    private CentreMain() {}

    public static void main(String[] arguments) {
        Thread.ofPlatform().daemon().name("pando-demo-parent").start(CentreMain::haltWithParent);
        Main.main(arguments);
    }

    private static void haltWithParent() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException _) {
            // A broken pipe means the same.
        }
        Runtime.getRuntime().halt(0);
    }
}
