package dev.pando.spring.internal.node;

import dev.pando.core.Supervisable;
import org.mockito.Answers;
import org.mockito.MockingDetails;
import org.mockito.Mockito;
import org.springframework.util.ClassUtils;

/// Recognizes a test's mocks without calling them, which would fail its `verifyNoInteractions`.
final class Mocks {

    private static final boolean HAS_MOCKITO =
            ClassUtils.isPresent("org.mockito.Mockito", Mocks.class.getClassLoader());

    private Mocks() {}

    /// Whether the bean is a mock with nothing to start. A spy has a process, and so has a mock with a stubbed
    /// spec.
    static boolean hasNoProcess(Supervisable bean) {
        try {
            return HAS_MOCKITO && WithMockito.hasNoProcess(bean);
        } catch (IllegalStateException | LinkageError _) {
            // Mockito cannot initialize on this JVM, so it has made no mocks.
            return false;
        }
    }

    /// Loaded only if Mockito is present.
    private static final class WithMockito {

        static boolean hasNoProcess(Supervisable bean) {
            MockingDetails details = Mockito.mockingDetails(bean);
            return details.isMock()
                    && details.getMockCreationSettings().getDefaultAnswer() instanceof Answers answer
                    && answer != Answers.CALLS_REAL_METHODS
                    && details.getStubbings().stream()
                            .noneMatch(stub ->
                                    stub.getInvocation().getMethod().getName().equals("childSpec"));
        }
    }
}
