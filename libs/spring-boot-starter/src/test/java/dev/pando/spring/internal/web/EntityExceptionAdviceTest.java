package dev.pando.spring.internal.web;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.EntityException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.ProblemDetail;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.web.MockHttpServletRequest;

final class EntityExceptionAdviceTest {

    @ParameterizedTest
    @CsvSource({"always, true", "never, false", "on-param, false"})
    void theMessageIsTheDetailOnlyIfTheApplicationAlwaysIncludesMessages(String setting, boolean included) {
        var advice = new EntityExceptionAdvice(
                new MockEnvironment().withProperty("spring.web.error.include-message", setting));
        var failure = new EntityException(EntityException.Reason.REJECTED, "Answer.choice is null", null);

        ProblemDetail problem = requireNonNull(
                advice.answer(failure, new MockHttpServletRequest()).getBody());

        assertThat("Answer.choice is null".equals(problem.getDetail())).isEqualTo(included);
    }
}
