package dev.pando.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/// A folder as Kubernetes mounts a secret: each file is a link to `..data/NAME`, and `..data` is a link that is
/// replaced, so all files change at once.
final class MountedSecret {

    private final Path folder;
    private int version;

    MountedSecret(Path folder, Map<String, Path> files) throws IOException {
        this.folder = Files.createDirectories(folder);
        replace(files);
        for (String name : files.keySet()) {
            Files.createSymbolicLink(file(name), Path.of("..data", name));
        }
    }

    Path file(String name) {
        return folder.resolve(name);
    }

    /// @param files copied under these names
    void replace(Map<String, Path> files) throws IOException {
        Path next = Files.createDirectory(folder.resolve("..version" + ++version));
        for (Map.Entry<String, Path> file : files.entrySet()) {
            Files.copy(file.getValue(), next.resolve(file.getKey()));
        }
        Path link = Files.createSymbolicLink(folder.resolve("..data_tmp"), next.getFileName());
        Files.move(link, folder.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
    }
}
