package dev.pando.spring.internal;

import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.core.annotation.MergedAnnotations;

/// Finds the annotations that Spring applies only to beans.
public final class BeanAnnotations {

    /// They are given by name, because most are optional.
    private static final List<String> NAMES = List.of(
            "org.springframework.stereotype.Component",
            "org.springframework.beans.factory.annotation.Autowired",
            "org.springframework.beans.factory.annotation.Value",
            "org.springframework.cache.annotation.Cacheable",
            "org.springframework.context.event.EventListener",
            "org.springframework.scheduling.annotation.Async",
            "org.springframework.scheduling.annotation.Scheduled",
            "org.springframework.security.access.prepost.PreAuthorize",
            "org.springframework.transaction.annotation.Transactional",
            "jakarta.transaction.Transactional",
            "dev.pando.spring.ClusterScheduled");

    private BeanAnnotations() {}

    /// The annotations on a class and its declared methods as they are written, such as `@Service`.
    public static List<String> on(Class<?> type) {
        return Stream.<AnnotatedElement>concat(Stream.of(type.getDeclaredMethods()), Stream.of(type))
                .map(MergedAnnotations::from)
                .flatMap(annotations -> NAMES.stream()
                        .filter(annotations::isPresent)
                        .map(name ->
                                "@" + annotations.get(name).getRoot().getType().getSimpleName()))
                .toList();
    }
}
