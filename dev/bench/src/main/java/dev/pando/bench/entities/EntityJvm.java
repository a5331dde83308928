package dev.pando.bench.entities;

import dev.pando.bench.child.MeasuredJvm;
import dev.pando.bench.child.NodePorts;
import dev.pando.bench.pekko.PekkoEntityNode;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/// The main class of the JVMs that `pando bench entities` starts, by their roles.
enum EntityJvm {
    /// Serves Pando's entities.
    PANDO,
    /// Serves Pekko's entities. Takes its index and the ports.
    PEKKO,
    /// See [Population#fill]. Takes the number of entities.
    FILL,
    /// See [Population#join].
    JOIN;

    /// Three of these are 8.0 GB.
    private static final String HEAP = "-Xmx2542m";

    List<String> command(String url, String... more) {
        List<String> arguments = new ArrayList<>(List.of(name(), url));
        arguments.addAll(List.of(more));
        return MeasuredJvm.command(EntityJvm.class, HEAP, arguments, OptionalInt.empty());
    }

    public static void main(String[] args) {
        String url = args[1];
        MeasuredJvm.run(() -> {
            switch (valueOf(args[0])) {
                case PANDO -> MeasuredJvm.serve(new PandoNode(url));
                case PEKKO ->
                    MeasuredJvm.serve(new PekkoEntityNode(url, Integer.parseInt(args[2]), NodePorts.parse(args[3])));
                case FILL -> Population.fill(url, Integer.parseInt(args[2]));
                case JOIN -> Population.join(url);
            }
        });
    }
}
