package dev.pando.bench.local;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.pando.bench.measure.Load;
import dev.pando.bench.pekko.PekkoCaller;
import dev.pando.bench.pekko.PekkoLocalSubject;
import dev.pando.bench.savina.Banking;
import dev.pando.bench.savina.Big;
import dev.pando.bench.savina.Chameneos;
import dev.pando.bench.savina.Philosophers;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Each load does its work, few times or many, and finds its own outcome right.
@Tag("slow")
final class LocalSubjectTest {

    @TestFactory
    Stream<DynamicTest> pandoDoesEachWork() {
        return each(PandoLocalSubject::new);
    }

    @TestFactory
    @Tag("thorough")
    Stream<DynamicTest> pekkoDoesEachWork() {
        return each(() -> new PekkoLocalSubject("", PekkoCaller.ACTOR));
    }

    @TestFactory
    @Tag("thorough")
    Stream<DynamicTest> pekkoAnswersWhoAsks() {
        return Stream.of(dynamicTest("ask", () -> {
            try (LocalSubject pekko = new PekkoLocalSubject("", PekkoCaller.ASK)) {
                run(pekko.call(1));
                run(pekko.call(8));
            }
        }));
    }

    @TestFactory
    Stream<DynamicTest> bareThreadsPassMessagesOn() {
        return Stream.of(dynamicTest("ping-pong and ring", () -> {
            try (LocalSubject threads = new JdkSubject()) {
                run(threads.pingPong());
                run(threads.ring(7));
            }
        }));
    }

    /// A subject of its own for each, as when it is measured.
    private static Stream<DynamicTest> each(Supplier<LocalSubject> create) {
        Map<String, Trial> trials = new LinkedHashMap<>();
        trials.put("call, one caller", subject -> run(subject.call(1)));
        trials.put("call, eight callers", subject -> run(subject.call(8)));
        trials.put("call from outside, eight threads", subject -> run(subject.outside(8)));
        trials.put("cast", subject -> run(subject.cast()));
        trials.put("send", subject -> run(subject.send()));
        trials.put("ping-pong", subject -> run(subject.pingPong()));
        trials.put("ring", subject -> run(subject.ring(7)));
        trials.put("spawn", subject -> run(subject.spawn()));
        trials.put("skynet", subject -> subject.skynet(1_000).run(2));
        trials.put("big", subject -> subject.savina(new Big(7, 20)).run(2));
        trials.put("banking", subject -> subject.savina(new Banking(7, 100)).run(2));
        trials.put(
                "philosophers",
                subject -> subject.savina(new Philosophers(5, 20)).run(2));
        trials.put("chameneos", subject -> subject.savina(new Chameneos(7, 100)).run(2));
        trials.put("processes", subject -> run(Load.starting(subject.processes())));
        trials.put("servers", subject -> run(Load.starting(subject.servers())));
        return trials.entrySet().stream()
                .map(trial -> dynamicTest(trial.getKey(), () -> {
                    try (LocalSubject subject = create.get()) {
                        assertThatCode(() -> trial.getValue().run(subject)).doesNotThrowAnyException();
                    }
                }));
    }

    private static void run(Load load) throws Exception {
        // Fewer than there are callers or places in the ring, and more.
        for (long operations : new long[] {1, 5, 100}) {
            load.run(operations);
            load.settle();
        }
    }

    @FunctionalInterface
    private interface Trial {
        void run(LocalSubject subject) throws Exception;
    }
}
