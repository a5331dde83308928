package dev.pando.spring.internal.web;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.EntityException;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.StateNotStored;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.ProblemDetail;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.web.MockHttpServletRequest;

final class CallExceptionAdviceTest {

    @ParameterizedTest
    @CsvSource({"always, true", "never, false", "on-param, false"})
    void theMessageIsTheDetailOnlyIfTheApplicationAlwaysIncludesMessages(String setting, boolean included) {
        var advice = new CallExceptionAdvice(
                new MockEnvironment().withProperty("spring.web.error.include-message", setting));
        var failure = new EntityException(EntityException.Reason.REJECTED, "Answer.choice is null", null);

        ProblemDetail problem = requireNonNull(
                advice.answer(failure, new MockHttpServletRequest()).getBody());

        assertThat("Answer.choice is null".equals(problem.getDetail())).isEqualTo(included);
    }

    @Test
    void aLostMajorityInvitesNoRetryIfAnEarlierAttemptMayHaveBeenHandled() {
        var failure = new ExitException(new ExitReason.NoQuorum(NodeName.of("alpha")));
        failure.initCause(new ExitException(new ExitReason.Timeout(Node.CALL)));

        assertThat(status(failure)).isEqualTo(504);
    }

    @ParameterizedTest
    @CsvSource({"NOT_HANDLED, 503", "NOT_CONFIRMED, 504", "REPLACED, 504", "REFUSED, 500"})
    void aFailureOfADurableServersStoreHasTheStatusOfItsOutcome(StateNotStored.Outcome outcome, int status) {
        ExitReason reason = ExitReason.Other.of(new StateNotStored("ada", outcome, ""));

        assertThat(status(new ExitException(reason))).isEqualTo(status);
        assertThat(status(new ExitException(new ExitReason.NotStarted("ada", reason))))
                .isEqualTo(status);
    }

    private static int status(ExitException failure) {
        return new CallExceptionAdvice(new MockEnvironment())
                .answer(failure, new MockHttpServletRequest())
                .getStatusCode()
                .value();
    }

    @Test
    void aFailedCallToAServerSaysWhetherItMayHaveTakenEffect() {
        NodeName node = NodeName.of("alpha");
        Map.of(
                        new ExitReason.NoQuorum(node),
                        503,
                        new ExitReason.Overloaded("alpha", 1),
                        503,
                        new ExitReason.NoProcess("alpha"),
                        503,
                        new ExitReason.NoConnection(node),
                        504,
                        new ExitReason.Timeout(Node.CALL),
                        504,
                        ExitReason.Crash.of(new IllegalStateException("alpha")),
                        500)
                .forEach((reason, status) -> {
                    var answer = new CallExceptionAdvice(new MockEnvironment())
                            .answer(new ExitException(reason), new MockHttpServletRequest());
                    assertThat(answer.getStatusCode().value()).isEqualTo(status);
                    assertThat(answer.getHeaders().containsHeader("Retry-After"))
                            .isEqualTo(status == 503);
                    assertThat(requireNonNull(answer.getBody()).getDetail())
                            .doesNotContain("alpha", "Nothing has changed");
                });
    }
}
