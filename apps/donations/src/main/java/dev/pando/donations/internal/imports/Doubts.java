package dev.pando.donations.internal.imports;

import dev.pando.donations.FileImport.Overlap;
import dev.pando.donations.ImportResult.Answer;
import dev.pando.donations.ImportResult.Question;
import dev.pando.donations.internal.imports.Match.Verdict;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Collects the verdicts on the rows of an import, and decides whether the user has to answer a question first.
final class Doubts {

    private static final int PLACES_SHOWN = 3;

    private final ImportFiles files;
    private final History history;
    private final Map<Verdict, Places> rows = new EnumMap<>(Verdict.class);

    Doubts(ImportFiles files, History history) {
        this.files = files;
        this.history = history;
    }

    void add(Match match) {
        rows(match.verdict()).add(match.place());
    }

    private Places rows(Verdict verdict) {
        return rows.computeIfAbsent(verdict, _ -> new Places());
    }

    /// The rows that an answer has kept out of the ledger although they differ from what it has.
    List<String> notes() {
        return Stream.concat(
                        rows(Verdict.DIFFERENT).first().stream()
                                .map(place -> place + ": not recorded: another donation has its id"),
                        rows(Verdict.ALIKE).first().stream()
                                .map(place -> place + ": taken for a donation that was recorded with other options"))
                .toList();
    }

    Optional<Question> question(RefundPlan refunds) {
        if (files.overlap() == Overlap.SAME) {
            return Optional.empty();
        }
        if (rows(Verdict.DIFFERENT).count() > 0) {
            return Optional.of(idConflict());
        }
        if (files.overlap() == Overlap.OTHER) {
            return Optional.empty();
        }
        if (rows(Verdict.ALIKE).count() > 0) {
            return Optional.of(otherOptions());
        }
        if (files.shared().count() > 0) {
            return Optional.of(question(
                    files.shared(),
                    "rows are in an earlier file too, with the same day",
                    "",
                    List.of(
                            new Answer(Overlap.SAME, "the files overlap: record these rows once"),
                            new Answer(Overlap.OTHER, "they are different donations: record all"))));
        }
        boolean hasNew = rows(Verdict.NEW).count() + rows(Verdict.NEW_ID).count() > 0;
        Places equal = rows(Verdict.EQUAL);
        if (equal.count() > 0 && history.mayBeRejects()) {
            return Optional.of(question(
                    equal,
                    ofAll() + " equal recorded ones",
                    "",
                    List.of(
                            new Answer(Overlap.OTHER, "they are corrected rows that were rejected before: record all"),
                            new Answer(Overlap.SAME, "they are the recorded ones: record only the others"))));
        }
        if (equal.count() > 0 && hasNew) {
            return Optional.of(
                    overlap(equal.andMore(rows(Verdict.KNOWN).count()), ofAll() + " are in the ledger already"));
        }
        if (rows(Verdict.OTHER_SOURCE).count() > 0 && rows(Verdict.NEW_ID).count() > 0) {
            return Optional.of(
                    overlap(rows(Verdict.OTHER_SOURCE), ofAll() + " are in the ledger already under another source"));
        }
        if (refunds.equal.count() > 0 && hasNew) {
            return Optional.of(overlap(refunds.equal, "refunds are in the ledger already"));
        }
        return Optional.empty();
    }

    private Question idConflict() {
        List<Answer> answers = new ArrayList<>();
        if (files.overlap() == Overlap.ASK) {
            answers.add(new Answer(Overlap.OTHER, "the ids have restarted: record these as further donations"));
        }
        // The same file with other options is no restart.
        answers.add(
                history.sameFile().isPresent() ? 0 : answers.size(),
                new Answer(Overlap.SAME, "they are the same donations: keep the recorded ones, record the others"));
        return question(
                rows(Verdict.DIFFERENT),
                ofAll() + " have an id that a different donation has",
                history.sameFile().isPresent() ? undoAdvice() : " Give each series of ids a source of its own.",
                answers);
    }

    private Question otherOptions() {
        return question(
                rows(Verdict.ALIKE),
                ofAll() + " seem to be in the ledger already, with another time, region or other option",
                undoAdvice(),
                List.of(
                        new Answer(Overlap.SAME, "they are the same: keep the recorded ones, record the others"),
                        new Answer(Overlap.OTHER, "they are different donations: record all")));
    }

    private String undoAdvice() {
        return history.sameFile().isPresent()
                ? " To replace them, undo import " + history.sameFile().getAsLong() + " and import the file again."
                : " To replace them, undo their import and import the file again.";
    }

    private static Question overlap(Places places, String what) {
        return question(
                places,
                what,
                "",
                List.of(
                        new Answer(Overlap.SAME, "these are the same: record only the others"),
                        new Answer(Overlap.OTHER, "they only look the same, as in another month: record all")));
    }

    private String ofAll() {
        return String.format(
                Locale.ROOT, "of %,d donations", files.accounts().donations().count());
    }

    private static Question question(Places places, String what, String advice, List<Answer> answers) {
        List<String> first = places.first().stream().limit(PLACES_SHOWN).toList();
        String text = String.format(
                Locale.ROOT,
                "%,d %s, such as %s. Nothing was recorded.%s",
                places.count(),
                what,
                String.join(", ", first),
                advice);
        return new Question(text, first, answers);
    }
}
