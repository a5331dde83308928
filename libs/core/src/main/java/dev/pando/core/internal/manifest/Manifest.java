package dev.pando.core.internal.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The types that one build stores and sends.
///
/// @param sections by name
/// @param retired the kinds, types and constants that the application has given up, spelled with dots
public record Manifest(SortedMap<String, Section> sections, SortedSet<String> retired) {

    private static final int HASH_BYTES = 8;
    private static final Pattern OUTER_TYPE = Pattern.compile("(?U)(?<![^\\s`<])\\w+(?=\\.\\w)");

    public static final Manifest EMPTY = new Manifest(Collections.emptySortedMap(), Collections.emptySortedSet());

    public Optional<Section> section(String name) {
        return Optional.ofNullable(sections.get(name));
    }

    public boolean retires(String name) {
        return retired.contains(Wording.type(name));
    }

    /// Names the nested types in a [Change]'s text after their entities' classes, which differ from the kinds after a
    /// rename. Names in quotes are for annotations, and stay.
    public String withClassNames(String text) {
        return OUTER_TYPE
                .matcher(text)
                .replaceAll(kind -> Matcher.quoteReplacement(section(kind.group())
                        .map(entity ->
                                entity.className().substring(entity.className().lastIndexOf('$') + 1))
                        .orElse(kind.group())));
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
