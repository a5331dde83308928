package dev.pando.cli;

import dev.pando.cluster.Job;
import dev.pando.core.Self;
import java.util.List;

/// Asks a node that `pando node` started for the names of the registries that it runs with `--global`.
public record RegistriesHere() implements Job<List<String>> {

    /// The prefix of the name of a registry's process. The name of its voter also has the suffix below.
    private static final String SERVER = "pando.global.";

    private static final String VOTER = ".voter";

    @Override
    public List<String> run() {
        return Self.node().processes().stream()
                .flatMap(process -> process.name().stream())
                .map(name -> name.value())
                .filter(name -> name.startsWith(SERVER) && !name.endsWith(VOTER))
                .map(name -> name.substring(SERVER.length()))
                .toList();
    }
}
