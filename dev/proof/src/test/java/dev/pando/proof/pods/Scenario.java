package dev.pando.proof.pods;

import dev.pando.tools.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// What is done with pods in one test.
///
/// @param namespaces how the namespaces of the network begin; a number follows
/// @param folder for all files
/// @param images what the pods begin with, and what they are replaced by
/// @param without lines that are taken out of the manifests
/// @param configuration a file for `pando node`, or empty for what the manifests run
/// @param rounds how often all pods are restarted
/// @param scales how many pods there are to be afterwards, one number after the other
/// @param slow how many seconds a program takes to start
/// @param limit how many seconds pods may take to become ready
record Scenario(
        String namespaces,
        Path folder,
        List<Image> images,
        List<String> without,
        String configuration,
        int rounds,
        List<Integer> scales,
        int slow,
        int limit)
        implements NetworkProgram {

    private static final Path EXAMPLE = Path.of("../..", "examples", "kubernetes");
    private static final int MORE = 100;
    private static final int DETECTOR = 7900;
    private static final int COMPLAINTS_MAX = 5;
    private static final String CONFIGURATIONS = "/etc/pando/node";

    private Kubernetes.Release release(Image image) throws IOException {
        List<String> slowly = slow == 0 ? List.of() : List.of("sh", "-ec", "sleep " + slow + "; exec \"$@\"", "sh");
        if (configuration.isEmpty()) {
            return new Kubernetes.Release(image, List.of(), Map.of(), slowly);
        }
        Path file = Path.of("../..", "examples", "discovery", configuration).toRealPath();
        return new Kubernetes.Release(
                image,
                List.of(
                        "node",
                        "--config",
                        CONFIGURATIONS + "/" + configuration,
                        "--http",
                        "0.0.0.0:8080",
                        "--verbose"),
                Map.of(file, CONFIGURATIONS + "/" + configuration),
                slowly);
    }

    /// Each round restarts three pods, which takes up to a minute each on a busy machine.
    @Override
    public long minutesMax() {
        return 10 + 3L * rounds;
    }

    @Override
    public String run() throws Exception {
        Manifests manifests = Manifests.read(EXAMPLE, without);
        Duration ready = Duration.ofSeconds(limit);
        int replicas = manifests.replicas();
        boolean upgrade = images.size() > 1;
        Authority.KeyEncoding keys = upgrade ? Authority.KeyEncoding.PKCS8 : Authority.KeyEncoding.PKCS1;
        try (Postgres _ = Postgres.start("donations");
                Kubernetes kubernetes =
                        new Kubernetes(manifests, folder, namespaces, release(images.getFirst()), keys)) {
            if (!configuration.isEmpty()) {
                kubernetes.scale(replicas, ready);
                return meet(kubernetes, replicas, ready);
            }
            try (Donors donors = new Donors(kubernetes)) {
                kubernetes.scale(replicas, ready);
                donors.awaitMore(MORE);
                if (upgrade) {
                    kubernetes.release(release(images.getLast()));
                }
                for (int round = 0; round < rounds; round++) {
                    kubernetes.restart(ready);
                    donors.awaitMore(MORE);
                }
                for (int scale : scales) {
                    kubernetes.scale(scale, ready);
                    donors.awaitMore(MORE);
                }
                kubernetes.requireWell();
                return donors.finish();
            }
        }
    }

    /// Each node says which others have come.
    private static String meet(Kubernetes kubernetes, int replicas, Duration limit) {
        Poll.until(
                () -> "all nodes meet; " + kubernetes.pods(),
                limit,
                () -> kubernetes.pods().stream().allMatch(pod -> met(pod) >= replicas - 1));
        // A failure detector that is taken for a node refuses what it is sent, once a second.
        List<String> complaints = kubernetes.pods().stream()
                .flatMap(pod -> log(pod).lines())
                .filter(line -> line.contains(":" + DETECTOR) || line.contains(" refused MESSAGE "))
                .limit(COMPLAINTS_MAX)
                .toList();
        if (!complaints.isEmpty()) {
            throw new IllegalStateException("nodes complain: " + complaints);
        }
        return replicas + " nodes have met";
    }

    private static long met(Pod pod) {
        return log(pod).lines()
                .filter(line -> line.startsWith("up "))
                .distinct()
                .count();
    }

    private static String log(Pod pod) {
        try {
            return pod.log();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
