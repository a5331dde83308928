package dev.pando.entities.internal.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/// The types that one build stores and sends.
///
/// @param sections by name
/// @param retired the kinds, types and constants that the application has given up, spelled with dots
public record Manifest(SortedMap<String, Section> sections, SortedSet<String> retired) {

    private static final int HASH_BYTES = 8;

    public static final Manifest EMPTY = new Manifest(Collections.emptySortedMap(), Collections.emptySortedSet());

    public Optional<Section> section(String name) {
        return Optional.ofNullable(sections.get(name));
    }

    public boolean retires(String name) {
        return retired.contains(Wording.type(name));
    }

    /// Identifies the build. This is a stored format.
    public String hash() {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest(ManifestText.write(this).getBytes(UTF_8));
            return HexFormat.of().formatHex(digest, 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
