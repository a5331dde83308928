package dev.pando.spring.internal;

import java.util.Collection;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.test.context.bean.override.BeanOverrideHandler;

/// Lets a condition see a test's `@MockitoBean` and `@TestBean`, which Spring applies after all conditions.
///
/// Spring has no API for the overrides of a context, so this reads a field of their post-processor.
final class BeanOverrides {

    private static final String PROCESSOR =
            "org.springframework.test.context.bean.override.internalBeanOverridePostProcessor";
    private static final String HANDLERS = "beanOverrideHandlers";

    private BeanOverrides() {}

    /// Also true if the test has overrides that cannot be read in this version of Spring.
    static boolean mayReplace(SingletonBeanRegistry beans, Class<?> type) {
        Object processor = beans.getSingleton(PROCESSOR);
        if (processor == null) {
            return false;
        }
        var fields = new DirectFieldAccessor(processor);
        if (fields.isReadableProperty(HANDLERS)
                && fields.getPropertyValue(HANDLERS) instanceof Collection<?> handlers) {
            return handlers.stream()
                    .anyMatch(one -> !(one instanceof BeanOverrideHandler handler)
                            || type.isAssignableFrom(handler.getBeanType().toClass()));
        }
        return true;
    }
}
