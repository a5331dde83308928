package dev.pando.bench.check;

import dev.pando.bench.codec.MeasuredCodec;
import dev.pando.bench.codec.Purchase;
import dev.pando.bench.local.LocalSubject;
import dev.pando.bench.local.PandoLocalSubject;
import dev.pando.bench.measure.Load;
import java.util.Locale;
import java.util.function.Function;

/// Something that Pando does, and plain code that does the same in the same JVM.
enum Comparison {
    CALL("request and reply"),
    CAST("one-way to a server"),
    SPAWN("start a plain process"),
    CODEC("write and read a message");

    private final String title;

    Comparison(String title) {
        this.title = title;
    }

    /// How many times as long Pando takes.
    double measure(RatioMeter meter) throws Exception {
        return switch (this) {
            case CALL -> threads(meter, subject -> subject.call(1));
            case CAST -> threads(meter, LocalSubject::cast);
            case SPAWN -> threads(meter, LocalSubject::spawn);
            case CODEC -> meter.ratio(messages(MeasuredCodec.Kind.PANDO), messages(MeasuredCodec.Kind.HAND));
        };
    }

    private static double threads(RatioMeter meter, Function<LocalSubject, Load> work) throws Exception {
        try (LocalSubject pando = new PandoLocalSubject();
                LocalSubject plain = new PlainThreads()) {
            return meter.ratio(work.apply(pando), work.apply(plain));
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
