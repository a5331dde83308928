package dev.pando.spring.internal.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.pando.spring.ClusterScheduled;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;

final class JobFinderTest {

    static final class Valid {
        @ClusterScheduled(name = "nightly", cron = "0 0 2 * * *")
        void nightly() {}

        @ClusterScheduled(name = "disabled", cron = "-")
        void disabled() {}
    }

    static final class WithoutTimetable {
        @ClusterScheduled(name = "job")
        void run() {}
    }

    static final class FiveFields {
        @ClusterScheduled(name = "job", cron = "0 2 * * *")
        void run() {}
    }

    static final class NeverDue {
        @ClusterScheduled(name = "job", cron = "0 0 0 30 2 *")
        void run() {}
    }

    static final class WithoutUnit {
        @ClusterScheduled(name = "job", every = "5000")
        void run() {}
    }

    static final class AlsoScheduled {
        @Scheduled(fixedRate = 1_000)
        @ClusterScheduled(name = "job", every = "1s")
        void run() {}
    }

    static final class Asynchronous {
        @Async
        @ClusterScheduled(name = "job", every = "1s")
        void run() {}
    }

    static class FinalMethod {
        @ClusterScheduled(name = "job", every = "1s")
        final void run() {}
    }

    static final class WithParameter {
        @ClusterScheduled(name = "job", every = "1s")
        void run(String text) {}
    }

    static final class SameName {
        @ClusterScheduled(name = "job", every = "1s")
        void run() {}

        @ClusterScheduled(name = "job", every = "2s")
        void runAgain() {}
    }

    @Test
    void theJobsOfALazyBeanAreFoundAndDefaultToUtc() {
        assertThat(find(Valid.class)).singleElement().satisfies(job -> {
            assertThat(job.name()).isEqualTo("nightly");
            assertThat(job.timetable().text()).isEqualTo("0 0 2 * * * UTC");
        });
    }

    static Stream<Arguments> invalid() {
        return Stream.of(
                arguments(WithoutUnit.class, "has no unit"),
                arguments(WithoutTimetable.class, "give either cron or every"),
                arguments(FiveFields.class, "6 fields"),
                arguments(NeverDue.class, "is never due"),
                arguments(AlsoScheduled.class, "remove @Scheduled"),
                arguments(Asynchronous.class, "remove @Async"),
                arguments(WithParameter.class, "one Instant"),
                arguments(SameName.class, "has the name 'job' too"));
    }

    @ParameterizedTest
    @MethodSource("invalid")
    void anInvalidMethodIsNamed(Class<?> type, String remedy) {
        assertThatIllegalStateException()
                .isThrownBy(() -> find(type))
                .withMessageStartingWith("@ClusterScheduled on jobs.run")
                .withMessageContaining(remedy);
    }

    @Test
    void aFinalMethodIsRefusedOnlyIfItsBeanHasAProxy() {
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.registerSingleton("jobs", new ProxyFactory(new FinalMethod()).getProxy());

        assertThatIllegalStateException()
                .isThrownBy(() -> JobFinder.find(beans))
                .withMessageContainingAll("jobs.run", "private or final");
        assertThat(find(FinalMethod.class)).hasSize(1);
    }

    private static List<ScheduledJob> find(Class<?> type) {
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        RootBeanDefinition definition = new RootBeanDefinition(type);
        definition.setLazyInit(true);
        beans.registerBeanDefinition("jobs", definition);
        return JobFinder.find(beans);
    }
}
