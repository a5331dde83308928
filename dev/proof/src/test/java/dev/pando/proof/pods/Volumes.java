package dev.pando.proof.pods;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// What containers find mounted: the config maps of the manifests, and the secrets that the README of the
/// example makes.
///
/// @param secrets a folder for each
/// @param configMaps a folder for each
record Volumes(Map<String, Path> secrets, Map<String, Path> configMaps) {

    static Volumes make(Path folder, Manifests manifests, Authority.KeyEncoding keys) throws IOException {
        Path nodes = Authority.make(folder.resolve("nodes"), keys).issue(folder.resolve("tls"), "DNS:donation-service");
        Map<String, Path> secrets = new TreeMap<>(Map.of(
                "pando-tls",
                nodes,
                "auction-database",
                file(folder.resolve("auction"), "spring.datasource.password", Postgres.PASSWORD),
                "pando-cookie",
                file(folder.resolve("cookie"), "cookie", "0123456789abcdef0123456789abcdef"),
                "pando-tokens",
                file(folder.resolve("tokens"), "tokens", Donors.tokens()),
                "pando-ledger",
                file(folder.resolve("ledger"), "password", Postgres.PASSWORD)));
        Map<String, Path> configMaps = new TreeMap<>();
        for (ConfigMap map : manifests.all(ConfigMap.class)) {
            String name = map.getMetadata().getName();
            for (Map.Entry<String, String> file : map.getData().entrySet()) {
                configMaps.put(name, file(folder.resolve("config-" + name), file.getKey(), file.getValue()));
            }
        }
        return new Volumes(secrets, configMaps);
    }

    private static Path file(Path folder, String name, String text) throws IOException {
        Files.writeString(Files.createDirectories(folder).resolve(name), text);
        return folder;
    }

    /// The folders, and where they are in the container.
    Map<Path, String> mounted(Manifests manifests) {
        Map<String, Path> volumes = new TreeMap<>();
        for (Volume volume : manifests.pod().getVolumes()) {
            Path folder = volume.getSecret() != null
                    ? secrets.get(volume.getSecret().getSecretName())
                    : configMaps.get(volume.getConfigMap().getName());
            volumes.put(volume.getName(), Objects.requireNonNull(folder, volume.getName()));
        }
        Map<Path, String> mounted = new LinkedHashMap<>();
        for (VolumeMount mount : manifests.container().getVolumeMounts()) {
            mounted.put(Objects.requireNonNull(volumes.get(mount.getName()), mount.getName()), mount.getMountPath());
        }
        return mounted;
    }
}
