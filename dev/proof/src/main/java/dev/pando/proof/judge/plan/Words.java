package dev.pando.proof.judge.plan;

import java.util.Locale;
import java.util.stream.Stream;

/// The names of constants in a plan and a report: `BOUNDED_LOAD` is `bounded-load`.
public final class Words {

    private Words() {}

    public static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// The constant of a name.
    ///
    /// @throws IllegalArgumentException if no constant has this name
    public static <E extends Enum<E>> E parse(String word, E[] constants) {
        return Stream.of(constants)
                .filter(constant -> of(constant).equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'" + word + "' is none of "
                        + Stream.of(constants).map(Words::of).toList()));
    }

    static int number(String word, String context) {
        if (!word.matches("\\d{1,9}")) {
            throw new IllegalArgumentException("'" + context + "' needs a number of up to nine digits");
        }
        return Integer.parseInt(word);
    }
}
