package dev.pando.entities.internal.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.pando.core.Node;
import dev.pando.entities.internal.base.Kinds;
import dev.pando.entities.internal.base.Settings;
import dev.pando.entities.internal.manifest.AddressChanges;
import dev.pando.entities.internal.manifest.BuildLog;
import dev.pando.entities.internal.manifest.Change;
import dev.pando.entities.internal.manifest.Manifest;
import dev.pando.entities.internal.manifest.ManifestText;
import dev.pando.entities.internal.manifest.Manifests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The file in which a project keeps its [Manifest], see [dev.pando.StoredTypes].
public record TypesFile(Path file) {

    private static final Logger log = LoggerFactory.getLogger(TypesFile.class);
    private static final String HEADER =
            "# The types that this application stores and sends. StoredTypes.verify writes this file; commit it.\n";

    public void verify(Settings settings) {
        var kinds = new Kinds(settings, false);
        try (Node node = Node.start("types", kinds.protocols())) {
            verify(new Manifests(node.codec(), kinds).ofAllTypes());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use " + file.toAbsolutePath() + ": " + e, e);
        }
    }

    private void verify(Manifest today) throws IOException {
        if (Files.notExists(file)) {
            Files.createDirectories(requireNonNull(file.toAbsolutePath().getParent()));
            write(today, "did not exist, so nothing was compared");
            return;
        }
        Manifest former = read();
        List<String> findings = findings(former, today);
        if (!findings.isEmpty()) {
            throw new AssertionError(
                    "The types differ from " + file + ":\n" + today.withClassNames(String.join("\n", findings))
                            + "\nTo accept this, delete that file, run the test again, and commit the new file.");
        }
        // Otherwise a field that is added now could later be renamed unseen.
        if (!former.equals(today)) {
            write(today, "has safe changes");
        }
    }

    private Manifest read() throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        // Windows PowerShell saves text in UTF-16, with a byte order mark.
        boolean isUtf16 = bytes.length > 1 && (bytes[0] == (byte) 0xFF || bytes[0] == (byte) 0xFE);
        try {
            return ManifestText.read(new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : UTF_8));
        } catch (IllegalArgumentException e) {
            throw new AssertionError(
                    file + ", " + e.getMessage() + ". Restore the file of the deployed build, and run the test again.",
                    e);
        }
    }

    private void write(Manifest manifest, String why) throws IOException {
        Files.writeString(file, HEADER + ManifestText.write(manifest));
        log.warn("{} {}. Commit it", file.toAbsolutePath(), why);
    }

    /// The reverse of a breaking change is mostly breaking too, so one-way changes are listed only without those.
    private static List<String> findings(Manifest former, Manifest today) {
        BuildLog builds = new BuildLog().followedBy(former).followedBy(today);
        BuildLog.Build before = builds.builds().getFirst();
        BuildLog.Build after = builds.builds().getLast();
        Stream<Change> vanished = former.sections().values().stream()
                .filter(kind -> today.section(kind.name()).isEmpty() && !today.retires(kind.name()))
                .map(kind -> AddressChanges.ofKind(kind, AddressChanges.added(former, today)));
        List<String> breaking = Stream.concat(vanished, builds.changes(before, after).stream())
                .filter(Change::isBreaking)
                .map(change -> "breaking: " + change.problem() + ". " + change.remedy() + ".")
                .distinct()
                .toList();
        return breaking.isEmpty()
                ? builds.oneWayChanges(before, after).stream()
                        .map(problem -> "one-way, because a rollback would be this change: " + problem + ".")
                        .toList()
                : breaking;
    }
}
