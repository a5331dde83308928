package dev.pando.donations.files;

import dev.pando.donations.files.Question.Answer;
import java.util.List;

/// Something in a file that has two meanings. The message names both, and the command-line option that decides.
final class Doubt extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    final transient Question question;

    /// @param advice what to pass on the command line
    /// @param choices the likeliest first
    /// @param suggests whether the file has evidence for the first choice
    Doubt(String option, String text, String advice, List<Answer> choices, boolean suggests) {
        super(text + ". " + advice);
        question = Question.of("", option, text, choices, suggests);
    }

    /// Doubts with the same key have the same answer.
    String key() {
        return question.option().equals("accept") ? question.text() : question.option();
    }

    /// Each row of a large file may raise one, and it never leaves the package as a failure.
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
