package dev.pando.proof.pods;

import dev.pando.proof.chaos.testbed.Network;
import dev.pando.tools.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Sets a [Scenario] up, and runs it in a network of namespaces that is gone afterwards.
final class Stage {

    private final Path folder;
    private final List<Image> images;
    private List<String> without = List.of();
    private String configuration = "";
    private int rounds;
    private List<Integer> scales = List.of();
    private int slow;
    private int limit = 90;

    /// @param images what the pods begin with, and what they are replaced by
    Stage(Path folder, Image... images) {
        this.folder = folder;
        this.images = List.of(images);
    }

    static void needTools() {
        Tools.need(Network.obstacle().map(why -> "the network of the pods " + why));
        Tools.need(has("dnsmasq"), "no dnsmasq (Debian: apt-get install dnsmasq-base)");
        Tools.need(has("openssl"), "no openssl (Debian: apt-get install openssl)");
    }

    static boolean has(String program) {
        return Tools.find(program).isPresent();
    }

    Stage without(String line) {
        without = List.of(line);
        return this;
    }

    Stage configuration(String name) {
        configuration = name;
        return this;
    }

    Stage restarts(int times) {
        rounds = times;
        return this;
    }

    Stage scales(Integer... replicas) {
        scales = List.of(replicas);
        return this;
    }

    Stage slow(int seconds) {
        slow = seconds;
        return this;
    }

    Stage limit(int seconds) {
        limit = seconds;
        return this;
    }

    /// Runs the scenario, which has to succeed, and gives what it printed.
    String run() throws IOException, InterruptedException {
        return run(true);
    }

    /// Runs the scenario, which has to fail, and gives what it printed.
    String fail() throws IOException, InterruptedException {
        return run(false);
    }

    private String run(boolean succeeds) throws IOException, InterruptedException {
        int pods = 3 * (rounds + 1) + 3 * scales.size();
        try (Network network = new Network(pods + 1)) {
            network.open();
            network.addAll();
            Scenario scenario = new Scenario(
                    network.prefix(),
                    Files.createDirectories(folder.resolve("pods")),
                    images,
                    without,
                    configuration,
                    rounds,
                    scales,
                    slow,
                    limit);
            return NetworkProgram.run(scenario, network, folder, succeeds);
        }
    }
}
