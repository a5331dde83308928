package dev.pando.bench;

import org.apache.pekko.Version;

/// A runtime in the report.
public enum Column {
    PANDO,
    PEKKO,
    BEAM,
    /// Virtual threads that park and unpark each other, and nothing else: what the JDK leaves to any library.
    JDK;

    /// The name and version of a runtime that runs in this JVM.
    public String about() {
        String java = "Java " + Runtime.version();
        return switch (this) {
            case PANDO -> "Pando on " + java;
            case PEKKO -> "Pekko " + Version.current() + " on " + java;
            case JDK -> "virtual threads of " + java;
            case BEAM -> throw new IllegalStateException("the BEAM does not run on a JVM");
        };
    }
}
