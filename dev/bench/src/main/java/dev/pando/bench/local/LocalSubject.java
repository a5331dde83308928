package dev.pando.bench.local;

import dev.pando.bench.measure.Load;
import dev.pando.bench.measure.Population;
import dev.pando.bench.measure.Subject;
import dev.pando.bench.savina.Program;

/// A runtime that is measured, in the virtual machine that measures it.
public interface LocalSubject extends Subject {

    default Load call(int callers) {
        throw new UnsupportedOperationException();
    }

    /// Virtual threads that do not belong to the runtime make blocking calls, each to a server of its own.
    default Load outside(int callers) {
        throw new UnsupportedOperationException();
    }

    default Load cast() {
        throw new UnsupportedOperationException();
    }

    default Load send() {
        throw new UnsupportedOperationException();
    }

    default Load pingPong() {
        throw new UnsupportedOperationException();
    }

    default Load ring(int size) {
        throw new UnsupportedOperationException();
    }

    default Load spawn() {
        throw new UnsupportedOperationException();
    }

    default Load skynet(int leaves) {
        throw new UnsupportedOperationException();
    }

    default Load savina(Program program) {
        throw new UnsupportedOperationException();
    }

    default Population processes() {
        throw new UnsupportedOperationException();
    }

    default Population servers() {
        throw new UnsupportedOperationException();
    }
}
