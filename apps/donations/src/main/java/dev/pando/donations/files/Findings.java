package dev.pando.donations.files;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Collects the doubts and the notes of one pass over a file, each with the rows that it is about.
final class Findings {

    private static final int LINES_SHOWN = 3;

    /// A column of free text could raise another doubt in each row.
    private static final int DOUBTS_MAX = 20;

    private static final class Lines {
        private final List<Long> first = new ArrayList<>();
        private long count;

        void add(FileRow row) {
            if (count++ < LINES_SHOWN) {
                first.add(row.line());
            }
        }

        @Override
        public String toString() {
            return (count == 1 ? "line " : "lines ")
                    + first.stream().map(String::valueOf).collect(Collectors.joining(", "))
                    + (count > first.size() ? " and " + (count - first.size()) + " more" : "");
        }
    }

    private record Raised(Doubt first, Lines lines) {}

    private final Map<String, Raised> doubts = new LinkedHashMap<>();
    private final Set<String> disputed = new HashSet<>();
    private final Map<String, Lines> notes = new LinkedHashMap<>();

    void doubt(FileRow row, Doubt doubt) {
        if (doubts.size() < DOUBTS_MAX || doubts.containsKey(doubt.key())) {
            Raised raised = doubts.computeIfAbsent(doubt.key(), _ -> new Raised(doubt, new Lines()));
            raised.lines().add(row);
            var first = raised.first().question.suggested().map(Question.Answer::options);
            if (!doubt.question.suggested().map(Question.Answer::options).equals(first)) {
                disputed.add(doubt.key());
            }
        }
    }

    /// @param text one of a few fixed texts
    void note(FileRow row, String text) {
        notes.computeIfAbsent(text, _ -> new Lines()).add(row);
    }

    List<Question> questions(String file) {
        List<Question> questions = new ArrayList<>();
        doubts.forEach((key, raised) -> {
            Question first = raised.first().question;
            boolean isEvident = first.suggested().isPresent() && !disputed.contains(key);
            questions.add(Question.of(
                    file, first.option(), raised.lines() + ": " + first.text(), first.choices(), isEvident));
        });
        return questions;
    }

    List<String> notes() {
        return notes.entrySet().stream()
                .map(note -> note.getValue() + ": " + note.getKey())
                .toList();
    }
}
