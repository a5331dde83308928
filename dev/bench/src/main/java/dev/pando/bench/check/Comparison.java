package dev.pando.bench.check;

import dev.pando.bench.codec.MeasuredCodec;
import dev.pando.bench.codec.Purchase;
import dev.pando.bench.local.JdkSubject;
import dev.pando.bench.local.LocalSubject;
import dev.pando.bench.local.PandoLocalSubject;
import dev.pando.bench.measure.Load;
import dev.pando.bench.measure.Work;
import dev.pando.bench.pekko.PekkoCaller;
import dev.pando.bench.pekko.PekkoLocalSubject;
import dev.pando.bench.pekko.PekkoThreads;
import dev.pando.bench.savina.Banking;
import dev.pando.bench.savina.Big;
import dev.pando.bench.savina.Chameneos;
import dev.pando.bench.savina.Philosophers;
import dev.pando.bench.savina.Program;
import dev.pando.bench.service.ServiceBench.Part;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Supplier;

/// Something that Pando does, and a baseline that does the same. Both run in one JVM, except for [ServiceRatios].
///
/// The baseline is plain code, or Pekko for the Savina programs. These and skynet have a tenth of the size that
/// `pando bench local` runs, so that a turn stays short.
enum Comparison {
    CALL("request and reply"),
    OUTSIDE1("call from 1 thread"),
    OUTSIDE64("call from 64 threads"),
    CAST("one-way to a server"),
    SPAWN("start a plain process"),
    RING("ring of 1,000"),
    SKYNET("skynet"),
    BIG("Savina big"),
    BANKING("Savina banking"),
    PHILOSOPHERS("Savina philosophers"),
    CHAMENEOS("Savina chameneos"),
    CODEC("write and read a message"),
    DONATION("donation over HTTP, one node"),
    DONATION3("donation over HTTP, three nodes"),
    READY("start with the ahead-of-time cache");

    private final String title;

    Comparison(String title) {
        this.title = title;
    }

    /// Whether it needs the programs of [ServiceRatios].
    boolean isOfService() {
        return this == DONATION || this == DONATION3 || this == READY;
    }

    /// How many times as long Pando takes.
    double measure(RatioMeter meter) throws Exception {
        return switch (this) {
            case CALL -> ratio(meter, PlainThreads::new, subject -> subject.call(1));
            case OUTSIDE1 -> ratio(meter, PlainThreads::new, subject -> subject.outside(1));
            case OUTSIDE64 -> ratio(meter, PlainThreads::new, subject -> subject.outside(Work.MANY));
            case CAST -> ratio(meter, PlainThreads::new, LocalSubject::cast);
            case SPAWN -> ratio(meter, PlainThreads::new, LocalSubject::spawn);
            case RING -> ratio(meter, JdkSubject::new, subject -> subject.ring(1_000));
            case SKYNET -> ratio(meter, PlainThreads::new, subject -> subject.skynet(10_000));
            case BIG -> savina(meter, new Big(120, 200));
            case BANKING -> savina(meter, new Banking(100, 5_000));
            case PHILOSOPHERS -> savina(meter, new Philosophers(20, 1_000));
            case CHAMENEOS -> savina(meter, new Chameneos(100, 20_000));
            case CODEC -> meter.ratio(messages(MeasuredCodec.Kind.PANDO), messages(MeasuredCodec.Kind.HAND));
            case DONATION -> ServiceRatios.donation(Part.ONE);
            case DONATION3 -> ServiceRatios.donation(Part.THREE);
            case READY -> ServiceRatios.start();
        };
    }

    private static double savina(RatioMeter meter, Program program) throws Exception {
        return ratio(
                meter,
                () -> new PekkoLocalSubject(PekkoThreads.onePerProcessor(), PekkoCaller.ACTOR),
                subject -> subject.savina(program));
    }

    private static double ratio(RatioMeter meter, Supplier<LocalSubject> baseline, Function<LocalSubject, Load> work)
            throws Exception {
        try (LocalSubject pando = new PandoLocalSubject();
                LocalSubject other = baseline.get()) {
            return meter.ratio(work.apply(pando), work.apply(other));
        }
    }

    private static Load messages(MeasuredCodec.Kind kind) {
        MeasuredCodec codec = MeasuredCodec.of(kind);
        return operations -> {
            Purchase purchase = Purchase.SAMPLE;
            for (long i = 0; i < operations; i++) {
                purchase = codec.read(codec.write(purchase));
            }
            if (!purchase.equals(Purchase.SAMPLE)) {
                throw new IllegalStateException(kind + " made " + purchase + " of " + Purchase.SAMPLE);
            }
        };
    }

    String title() {
        return title;
    }

    /// Its name in files and between processes.
    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Comparison of(String id) {
        return valueOf(id.toUpperCase(Locale.ROOT));
    }
}
