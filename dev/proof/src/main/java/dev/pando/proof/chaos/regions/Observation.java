package dev.pando.proof.chaos.regions;

import dev.pando.proof.chaos.testbed.Program;
import java.util.Optional;

/// One line of a [RegionProgram]'s output.
///
/// @param node the region, a hyphen and the zone
/// @param number as the kind says; otherwise 0
/// @param text the id of a child, unless the kind says otherwise
record Observation(Kind kind, String node, long number, String text) {

    private static final String PREFIX = "observed ";

    enum Kind {
        /// The number of nodes that the node is connected to, itself included. Repeated several times a second.
        SEES,
        /// A process of a child has begun.
        BORN,
        /// A regional start was confirmed after this many nanoseconds.
        STARTED,
        /// A regional call was answered after this many nanoseconds.
        CALLED,
        /// A call to another region was answered after this many nanoseconds.
        VISITED,
        /// The text describes a failed request or a wrong answer.
        FAILED,
        /// The node finds this child running.
        RUNS
    }

    void print() {
        Program.print(line());
    }

    String line() {
        return PREFIX + kind + " " + node + " " + number + " " + text.replace('\n', ' ');
    }

    /// Empty for any other output of the JVM.
    static Optional<Observation> parse(String line) {
        if (!line.startsWith(PREFIX)) {
            return Optional.empty();
        }
        String[] words = line.substring(PREFIX.length()).split(" ", 4);
        return Optional.of(new Observation(Kind.valueOf(words[0]), words[1], Long.parseLong(words[2]), words[3]));
    }
}
