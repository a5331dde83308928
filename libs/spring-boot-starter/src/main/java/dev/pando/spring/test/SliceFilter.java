package dev.pando.spring.test;

import dev.pando.spring.PandoCustomizer;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.TypeExcludeFilter;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.core.type.filter.AssignableTypeFilter;

/// Excludes all scanned components from a [PandoTest], except customizers.
final class SliceFilter extends TypeExcludeFilter {

    private static final AssignableTypeFilter CUSTOMIZERS = new AssignableTypeFilter(PandoCustomizer.class);

    @Override
    public boolean match(MetadataReader type, MetadataReaderFactory readers) throws IOException {
        return !CUSTOMIZERS.match(type, readers);
    }

    /// Tests share a context if their filters are equal.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SliceFilter;
    }

    @Override
    public int hashCode() {
        return SliceFilter.class.hashCode();
    }
}
