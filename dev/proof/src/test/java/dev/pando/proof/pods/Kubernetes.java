package dev.pando.proof.pods;

import dev.pando.kubernetes.ApiServer;
import dev.pando.proof.chaos.testbed.Network;
import dev.pando.tools.Poll;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;

/// What Kubernetes does with a StatefulSet or Deployment, on this machine: pods with their addresses,
/// environment and files, DNS, the API that lists endpoints, probes, rolling restarts and scaling.
///
/// Runs in the first namespace of a network; each pod takes a new one, and with it a new address.
final class Kubernetes implements AutoCloseable {

    static final String NAMESPACE = "finance";

    private static final int HTTPS = 443;
    /// The service in front of the database, which is no part of the example. See [Postgres].
    private static final String DATABASE = "postgres";
    /// Where a service with an address of its own has it. Nobody is there: there is no kube-proxy.
    private static final String SERVICE_ADDRESS = "10.77.0.250";

    private static final String ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";

    private final Manifests manifests;
    private final Path folder;
    /// The prefix of the network's namespaces; a number follows.
    private final String namespaces;
    private final String own;
    private final ApiServer api = ApiServer.http();
    private final TlsFront front;
    private final Names names;
    private final Path account;
    private final Path resolvConf;
    private final Volumes volumes;
    private final Map<Integer, Pod> pods = new ConcurrentSkipListMap<>();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

    /// What the pods run from now on.
    private Release release;

    private int lastNamespace = 1;

    /// @param arguments in place of those in the manifest, if there are any
    /// @param files more of them, and where they are in the container
    record Release(Image image, List<String> arguments, Map<Path, String> files, List<String> slowly) {}

    Kubernetes(Manifests manifests, Path folder, String namespaces, Release release, Authority.KeyEncoding keys)
            throws IOException, GeneralSecurityException {
        this.manifests = manifests;
        this.folder = folder;
        this.namespaces = namespaces;
        this.release = release;
        this.own = Network.address(1);
        Authority authority = Authority.make(folder.resolve("authority"), keys);
        this.front = new TlsFront(
                own,
                HTTPS,
                authority.issue(folder.resolve("api"), "IP:" + own),
                api.master().getPort());
        this.names = new Names(folder, own);
        this.resolvConf = Files.writeString(
                folder.resolve("resolv.conf"),
                "search " + Names.inNamespace(NAMESPACE) + " svc." + Names.DOMAIN + " " + Names.DOMAIN + "\nnameserver "
                        + own + "\noptions ndots:5\n");
        this.account = Files.createDirectories(folder.resolve("account"));
        Files.copy(folder.resolve("api").resolve("ca.crt"), account.resolve("ca.crt"));
        Files.writeString(account.resolve("namespace"), NAMESPACE);
        Files.writeString(account.resolve("token"), "token");
        this.volumes = Volumes.make(folder, manifests, keys);
    }

    void release(Release next) {
        release = next;
    }

    /// The DNS configuration of each pod.
    Path resolvConf() {
        return resolvConf;
    }

    List<Pod> pods() {
        return List.copyOf(pods.values());
    }

    /// What a client's connection to the service may lead to.
    List<Pod> ready() {
        return pods.values().stream().filter(Pod::isReady).toList();
    }

    // ---- What the controller does

    /// Starts or ends pods, all at once, as `podManagementPolicy: Parallel` says; returns when all are ready.
    void scale(int replicas, Duration limit) throws Exception {
        List<Integer> surplus = pods.keySet().stream().skip(replicas).toList();
        stop(surplus);
        for (int ordinal = 0; pods.size() < replicas; ordinal++) {
            if (!pods.containsKey(ordinal)) {
                start(ordinal);
            }
        }
        publish();
        awaitReady(limit);
    }

    /// `kubectl rollout restart`: the last pod first, and the next one when that is ready.
    void restart(Duration limit) throws Exception {
        for (int ordinal : List.copyOf(pods.keySet()).reversed()) {
            if (manifests.surges()) {
                add(Collections.max(pods.keySet()) + 1, limit);
                stop(List.of(ordinal));
            } else {
                stop(List.of(ordinal));
                add(ordinal, limit);
            }
        }
    }

    private void add(int ordinal, Duration limit) throws IOException, InterruptedException {
        start(ordinal);
        publish();
        awaitReady(limit);
    }

    private void awaitReady(Duration limit) {
        Poll.until(
                () -> "all pods are ready; "
                        + pods.values().stream()
                                .filter(pod -> !pod.isReady())
                                .map(Pod::toString)
                                .toList(),
                limit,
                () -> {
                    requireWell();
                    return pods.values().stream().allMatch(Pod::isReady);
                });
    }

    void requireWell() {
        pods.values().stream().filter(pod -> !pod.isTerminating()).forEach(Pod::requireRunning);
        if (!failures.isEmpty()) {
            throw new IllegalStateException(failures.peek());
        }
    }

    // ---- What a machine does

    private void start(int ordinal) throws IOException {
        int number = ++lastNamespace;
        String address = Network.address(number);
        String name = manifests.name() + "-" + ordinal;
        Path own = Files.createDirectories(folder.resolve(name + "-" + number));
        List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", namespaces + number));
        command.addAll(release.slowly());
        List<String> arguments =
                release.arguments().isEmpty() ? manifests.container().getArgs() : release.arguments();
        command.addAll(release.image().container(files(name, address, own), environment(name, address), arguments));
        Pod pod = new Pod(name, address, command, own.resolve("log"), this::republish);
        pods.put(ordinal, pod);
        pod.probe(
                manifests.container(),
                probe -> manifests.port(probe.getHttpGet().getPort()),
                () -> failures.add(new IllegalStateException("would be restarted: " + pod)));
    }

    private Map<Path, String> files(String name, String address, Path own) throws IOException {
        Map<Path, String> files = new LinkedHashMap<>(release.files());
        files.put(
                Files.writeString(own.resolve("hosts"), "127.0.0.1 localhost\n" + address + " " + name + "\n"),
                "/etc/hosts");
        files.put(resolvConf, "/etc/resolv.conf");
        files.put(account, ACCOUNT);
        files.putAll(volumes.mounted(manifests));
        return files;
    }

    private Map<String, String> environment(String name, String address) {
        Map<String, String> environment = new TreeMap<>(Map.of(
                "HOSTNAME", name,
                "KUBERNETES_SERVICE_HOST", own,
                "KUBERNETES_SERVICE_PORT", String.valueOf(HTTPS)));
        Map<String, String> fields = Map.of("status.podIP", address, "metadata.name", name);
        for (EnvVar variable : Objects.requireNonNullElse(manifests.container().getEnv(), List.<EnvVar>of())) {
            environment.put(
                    variable.getName(),
                    variable.getValueFrom() == null
                            ? variable.getValue()
                            : Objects.requireNonNull(fields.get(
                                    variable.getValueFrom().getFieldRef().getFieldPath())));
        }
        // No cgroup limits the memory here; and the processors are shared with all other pods.
        Quantity memory = manifests.container().getResources().getLimits().get("memory");
        environment.put(
                "JAVA_TOOL_OPTIONS",
                "-XX:MaxRAM=" + Quantity.getAmountInBytes(memory).toBigInteger()
                        + " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        return environment;
    }

    private void stop(List<Integer> ordinals) throws Exception {
        Duration grace = Duration.ofSeconds(manifests.pod().getTerminationGracePeriodSeconds());
        Duration before = Duration.ofSeconds(
                manifests.container().getLifecycle().getPreStop().getSleep().getSeconds());
        List<Pod> leaving = ordinals.stream().map(pods::get).toList();
        leaving.forEach(Pod::markTerminating);
        publish();
        List<Thread> threads = leaving.stream()
                .map(pod -> Thread.ofVirtual().start(() -> {
                    try {
                        pod.terminate(before, grace);
                    } catch (InterruptedException | RuntimeException e) {
                        failures.add(e);
                    }
                }))
                .toList();
        for (Thread thread : threads) {
            thread.join();
        }
        ordinals.forEach(pods::remove);
        publish();
        requireWell();
    }

    // ---- What DNS and the API tell

    private void republish() {
        try {
            publish();
        } catch (IOException | InterruptedException | RuntimeException e) {
            failures.add(e);
        }
    }

    private synchronized void publish() throws IOException, InterruptedException {
        List<String> records =
                new ArrayList<>(List.of("host-record=" + DATABASE + "." + Names.inNamespace(NAMESPACE) + "," + own));
        for (Service service : manifests.all(Service.class)) {
            api.put(NAMESPACE, slice(service));
            String name = Names.fullName(service, NAMESPACE);
            if ("None".equals(service.getSpec().getClusterIP())) {
                List<Pod> listed = pods.values().stream()
                        .filter(pod -> isListed(service, pod))
                        .toList();
                records.addAll(Names.headless(name, listed, manifests, service));
            } else {
                records.addAll(Names.single(name, SERVICE_ADDRESS, service));
            }
        }
        names.set(records);
    }

    private static boolean isListed(Service service, Pod pod) {
        return Boolean.TRUE.equals(service.getSpec().getPublishNotReadyAddresses()) || pod.isReady();
    }

    private EndpointSlice slice(Service service) {
        List<Endpoint> endpoints = pods.values().stream()
                .map(pod -> new EndpointBuilder()
                        .withAddresses(pod.address())
                        .withHostname(pod.name())
                        .withNewConditions()
                        .withReady(isListed(service, pod))
                        .withServing(pod.isReady())
                        .withTerminating(pod.isTerminating())
                        .endConditions()
                        .withNewTargetRef()
                        .withKind("Pod")
                        .withName(pod.name())
                        .endTargetRef()
                        .build())
                .toList();
        return new EndpointSliceBuilder()
                .withNewMetadata()
                .withName(service.getMetadata().getName() + "-1")
                .withLabels(service.getMetadata().getLabels())
                .endMetadata()
                .withAddressType("IPv4")
                .withEndpoints(endpoints)
                .build();
    }

    @Override
    public void close() throws IOException {
        pods.values().forEach(Pod::kill);
        names.close();
        front.close();
        api.close();
    }
}
