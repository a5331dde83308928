package dev.pando.proof.pods;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The manifests of a folder, as `kubectl apply` reads them.
record Manifests(List<HasMetadata> objects) {

    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    /// @param without each line that has one of these texts is left out, and what is indented below it
    static Manifests read(Path folder, List<String> without) throws IOException {
        List<HasMetadata> objects = new ArrayList<>();
        List<String> missing = new ArrayList<>(without);
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : (Iterable<Path>)
                    files.filter(one -> one.toString().endsWith(".yaml")).sorted()::iterator) {
                String text = Files.readString(file);
                for (String part : without) {
                    String rest = text.replaceAll("(?m)^( *)(?:- )?.*\\Q" + part + "\\E.*\\n(?:\\1 +.*\\n)*", "");
                    if (!rest.equals(text)) {
                        missing.remove(part);
                    }
                    text = rest;
                }
                for (String document : text.split("(?m)^---$", -1)) {
                    objects.add(YAML.unmarshal(document));
                }
            }
        }
        if (!missing.isEmpty()) {
            throw new IllegalArgumentException("no manifest has " + missing);
        }
        return new Manifests(objects);
    }

    <T> List<T> all(Class<T> type) {
        return objects.stream().filter(type::isInstance).map(type::cast).toList();
    }

    private StatefulSet set() {
        return all(StatefulSet.class).getFirst();
    }

    /// Empty if the pods belong to a StatefulSet.
    private Optional<DeploymentSpec> deployment() {
        return all(Deployment.class).stream().findFirst().map(Deployment::getSpec);
    }

    String name() {
        return (deployment().isPresent() ? all(Deployment.class).getFirst().getMetadata() : set().getMetadata())
                .getName();
    }

    int replicas() {
        return deployment()
                .map(DeploymentSpec::getReplicas)
                .orElseGet(() -> set().getSpec().getReplicas());
    }

    /// Whether a rolling restart starts a new pod before it stops an old one.
    boolean surges() {
        return deployment()
                .filter(spec -> spec.getStrategy()
                                .getRollingUpdate()
                                .getMaxUnavailable()
                                .getIntVal()
                        == 0)
                .isPresent();
    }

    PodTemplateSpec template() {
        return deployment()
                .map(DeploymentSpec::getTemplate)
                .orElseGet(() -> set().getSpec().getTemplate());
    }

    PodSpec pod() {
        return template().getSpec();
    }

    Container container() {
        return pod().getContainers().getFirst();
    }

    /// A port of the container, by its name or its number.
    int port(IntOrString port) {
        return port.getIntVal() != null
                ? port.getIntVal()
                : container().getPorts().stream()
                        .filter(one -> port.getStrVal().equals(one.getName()))
                        .findFirst()
                        .orElseThrow()
                        .getContainerPort();
    }
}
