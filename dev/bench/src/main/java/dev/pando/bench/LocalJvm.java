package dev.pando.bench;

import dev.pando.bench.child.MeasuredJvm;
import dev.pando.bench.local.JdkSubject;
import dev.pando.bench.local.LocalMeter;
import dev.pando.bench.local.LocalSubject;
import dev.pando.bench.local.PandoLocalSubject;
import dev.pando.bench.measure.Job;
import dev.pando.bench.measure.Work;
import dev.pando.bench.pekko.PekkoCaller;
import dev.pando.bench.pekko.PekkoLocalSubject;
import dev.pando.bench.pekko.PekkoThreads;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// The main class of a JVM that is measured by itself.
final class LocalJvm {

    /// How to start one, with the JDK and the class path of this one.
    static List<String> command(Contender contender, Job job, OptionalInt parallelism) {
        String heap = job.work() == Work.MILLION ? "-Xmx4g" : "-Xmx2g";
        return MeasuredJvm.command(
                LocalJvm.class,
                heap,
                Stream.concat(Stream.of(contender.name()), job.arguments().stream())
                        .toList(),
                parallelism);
    }

    public static void main(String[] args) {
        MeasuredJvm.end(() -> {
            try (LocalSubject subject = subject(Contender.valueOf(args[0]))) {
                Job job = Job.parse(Arrays.asList(args).subList(1, args.length));
                MeasuredJvm.print(subject.about(), new LocalMeter(subject, job.effort()).measure(job.work()));
            }
        });
    }

    private static LocalSubject subject(Contender contender) {
        return switch (contender) {
            case PANDO -> new PandoLocalSubject();
            case PEKKO -> new PekkoLocalSubject(PekkoThreads.asItComes(), PekkoCaller.ACTOR);
            case PEKKO_PROCESSORS -> new PekkoLocalSubject(PekkoThreads.onePerProcessor(), PekkoCaller.ACTOR);
            case PEKKO_VIRTUAL -> new PekkoLocalSubject(PekkoThreads.VIRTUAL, PekkoCaller.ACTOR);
            case PEKKO_ASK -> new PekkoLocalSubject(PekkoThreads.asItComes(), PekkoCaller.ASK);
            case PEKKO_VIRTUAL_ASK -> new PekkoLocalSubject(PekkoThreads.VIRTUAL, PekkoCaller.ASK);
            case JDK -> new JdkSubject();
            case PEKKO_UNPACED, PEKKO_RECEPTIONIST, PEKKO_DDATA, PEKKO_SHARDING ->
                throw new IllegalArgumentException(contender + " takes several nodes");
            case BEAM -> throw new IllegalArgumentException("the BEAM does not run on a JVM");
        };
    }

    private LocalJvm() {}
}
