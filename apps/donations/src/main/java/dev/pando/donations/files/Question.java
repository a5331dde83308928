package dev.pando.donations.files;

import java.util.List;
import java.util.Optional;

/// Something that is missing or ambiguous in a file. Nothing may be recorded until an option answers it.
///
/// @param file the name of the file
/// @param option the name of the option that the question is about; an answer may set another one
/// @param text the problem, in one line
/// @param choices likely answers; `option` may be given another value, too
/// @param suggested the choice that the file shows to be right; empty if only a person can know. That
///     includes each column of money, and the decimal mark, unit and rounding of its amounts
public record Question(String file, String option, String text, List<Answer> choices, Optional<Answer> suggested) {

    /// One way to answer a question.
    ///
    /// @param label what the answer means
    /// @param options to be added with [ReadOptions#plus]
    public record Answer(String label, ReadOptions options) {

        static Answer of(String label, String option, String value) {
            return new Answer(label, ReadOptions.none().with(option, value));
        }

        static Answer of(String label, String option, List<String> values) {
            return new Answer(label, ReadOptions.none().replacing(option, values));
        }
    }

    public Question {
        choices = List.copyOf(choices);
    }

    /// @param isEvident whether the file shows that the first choice is right
    static Question of(String file, String option, String text, List<Answer> choices, boolean isEvident) {
        return new Question(
                file, option, text, choices, choices.stream().findFirst().filter(_ -> isEvident));
    }
}
