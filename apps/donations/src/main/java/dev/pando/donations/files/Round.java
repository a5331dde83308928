package dev.pando.donations.files;

import dev.pando.donations.files.Columns.Doubled;
import dev.pando.donations.files.LineReader.WrongCharset;
import dev.pando.donations.files.Question.Answer;
import dev.pando.donations.files.Unpacked.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// One attempt to read all tables with one set of options. A table is read as far as its questions allow.
final class Round {

    private final ReadOptions options;
    private final List<Question> questions = new ArrayList<>();
    private final List<Preview> previews = new ArrayList<>();
    private final List<DonationFile> files = new ArrayList<>();

    Round(List<Source> sources, ReadOptions options) {
        this.options = options;
        for (Source source : sources) {
            if (source.sheets().isEmpty()) {
                read(source.text(options), List.of());
            } else {
                var choice = new SheetChoice(source, options);
                choice.question().ifPresent(questions::add);
                choice.chosen().forEach(sheet -> read(sheet, choice.notes()));
            }
        }
    }

    private void read(TextFile file, List<String> notes) {
        try {
            Plan plan = Plan.of(file, options, true);
            if (!plan.columns().missing().isEmpty()) {
                askForColumns(plan);
                return;
            }
            Map<Doubled, Long> differing = plan.study();
            differing.forEach((doubled, line) -> questions.add(choose(plan, doubled, line)));
            Survey survey = Survey.of(plan);
            questions.addAll(survey.questions());
            previews.add(survey.preview(notes));
            files.add(new DonationFile(plan));
        } catch (WrongCharset e) {
            questions.add(CharsetAdvice.question(file, e.problem(), options.get("currency")));
        }
    }

    /// The first question also says which columns there are.
    private void askForColumns(Plan plan) {
        List<Question> missing = new ArrayList<>(MissingColumns.questions(plan));
        Question first = missing.getFirst();
        String has = plan.header().names().isEmpty()
                ? "; the file has no header, so columns are given by number"
                : "; it has: " + plan.header().shown();
        String delimiter = plan.shape().width() == 1 ? " (if there are more, set the option delimiter)" : "";
        missing.set(
                0,
                new Question(
                        first.file(),
                        first.option(),
                        first.text() + has + delimiter,
                        first.choices(),
                        first.suggested()));
        questions.addAll(missing);
    }

    private static Question choose(Plan plan, Doubled doubled, long line) {
        return Question.suggesting(
                plan.file().name(),
                doubled.option(),
                "line " + line + ": " + doubled.problem(),
                doubled.places().stream()
                        .map(place -> String.valueOf(place + 1))
                        .map(number -> new Answer(
                                "the column " + number,
                                ReadOptions.none()
                                        .replacing(
                                                doubled.option(),
                                                plan.options().all(doubled.option()).stream()
                                                        .map(name -> name.equals(doubled.name()) ? number : name)
                                                        .toList())))
                        .toList());
    }

    List<Question> questions() {
        return questions;
    }

    List<Preview> previews() {
        return List.copyOf(previews);
    }

    List<DonationFile> files() {
        return List.copyOf(files);
    }
}
