package dev.pando.entities.internal.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.internal.manifest.Change;
import dev.pando.core.internal.manifest.ManifestText;
import dev.pando.core.internal.manifest.SkippedMigrations;
import java.util.List;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Migrations of `Money`, which is a part of `Due`. Each build is given by the lines of its manifest.
final class NestedMigrationTest {

    private static final String REQUEST = "request [Due] void;";
    private static final String DUE = "record Due; field money [Money];";
    private static final String CENTS = "record Money; field amount long;";
    private static final String EUROS = "record Money; field amount BigDecimal;";
    private static final String OF_PART = "message-migration [Money];" + CENTS;
    private static final String OF_WHOLE = "message-migration [Due];" + DUE + CENTS;

    private static BuildLog deploy(String... builds) {
        var log = new BuildLog();
        for (String build : builds) {
            log = log.followedBy(ManifestText.read(("format 1; entity Payout Payout;" + build).replace(';', '\n')));
        }
        return log;
    }

    private static List<Change> refusals(String... builds) {
        BuildLog log = deploy(builds);
        return log.unverifiedChanges(log.last().orElseThrow()).stream()
                .filter(Change::isBreaking)
                .toList();
    }

    private static List<String> warnings(String... builds) {
        BuildLog.Build last = deploy(builds).last().orElseThrow();
        return SkippedMigrations.warnings(
                        last.version("Payout"), last.versions().values(), last.manifest())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "state [Due], state, migrations",
        "request [Due] void, message, messageMigrations",
        "job [Due] void, message, messageMigrations",
        "request [Get] [Due]; record Get, message, messageMigrations"
    })
    void aMigrationOfAPartIsRefusedAndOneOfTheWholeIsAccepted(String root, String list, String method) {
        String types = root + ";" + DUE;
        String remedied = types + EUROS + OF_WHOLE.replace("message", list);

        assertThat(refusals(types + CENTS, types + EUROS + OF_PART))
                .singleElement()
                .extracting(Change::remedy)
                .asString()
                .contains("`" + method + "()`", "`@WireName(\"Due\")`");
        assertThat(refusals(types + CENTS, remedied)).isEmpty();
        assertThat(warnings(types + CENTS, remedied)).isEmpty();
    }

    @Test
    void aLoggedMigrationOrAnEmptyLogOnlyWarns() {
        String second = REQUEST + DUE + EUROS + OF_PART;
        String[] builds = {REQUEST + DUE + CENTS, second, "state long;" + second};

        assertThat(refusals(builds)).isEmpty();
        assertThat(warnings(builds)).singleElement().asString().contains("can never run on the message Due");
        assertThat(warnings(second)).isEqualTo(warnings(builds));
        assertThat(warnings(REQUEST + DUE + CENTS + OF_WHOLE))
                .singleElement()
                .asString()
                .contains("equals today's");
    }

    @Test
    void aMigrationOfAnAnswerConcernsAPartOnlyIfItRetypesIt() {
        String types = "request [Due] [Money];" + DUE;

        assertThat(refusals(types + CENTS, types + EUROS + OF_PART)).hasSize(1);
        assertThat(refusals(types + CENTS, types + EUROS + OF_PART + OF_WHOLE)).isEmpty();
        assertThat(refusals(types + CENTS, "request [Due] String;" + DUE + CENTS + OF_PART))
                .isEmpty();
    }

    /// The types do not show whether the migration also scales the number, such as from euros to cents.
    @ParameterizedTest
    @CsvSource({"long, 1", "Optional<int>, 0", "Optional<long>, 1"})
    void aMigratedStateInAMessageMayMakeAFieldOptionalButNotWidenIt(String type, int refused) {
        String types = "state [Money];" + REQUEST + DUE;
        String former = CENTS.replace("long", "int");
        String migrated = types + CENTS.replace("long", type) + "field paid boolean; state-migration [Money];" + former;

        assertThat(refusals(types + former, migrated)).hasSize(refused);
        assertThat(refusals(types + former, migrated + OF_WHOLE.replace(CENTS, former)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Optional<[Money]>, Keep the former fields of Money",
        "List<List<[Money]>>, Keep the former fields of Money",
        "List<[Money]>, from the whole former List<Money>"
    })
    void theAdviceNamesOnlyAMigrationThatCanBeDeclared(String state, String advice) {
        String types = "state " + state + ";";

        assertThat(refusals(types + CENTS, types + EUROS + "state-migration [Money];" + CENTS))
                .singleElement()
                .extracting(Change::remedy)
                .asString()
                .contains(advice);
        assertThat(refusals(types + CENTS, types + CENTS + "field euros Optional<BigDecimal>;"))
                .isEmpty();
    }

    /// The state of `Payout` or of another kind is migrated, and is `Money` or has it.
    @ParameterizedTest
    @CsvSource({
        "request [Get] [Due]; record Get, message, false",
        "request [Due] void, message, false",
        "request [Get] [Due]; record Get, message, true",
        "request [Due] void, message, true",
        "job [Due] void, message, true",
        "state [Due], state, true"
    })
    void aMigratedRecordNeedsAMigrationWhereverTheBuildHasIt(String root, String list, boolean isOtherKind) {
        for (String state : List.of("[Money];", "[Cart];")) {
            String cart = state.contains("Cart") ? "record Cart; field prices List<[Money]>;" : "";
            BinaryOperator<String> build = (money, remedy) -> isOtherKind
                    ? root + ";" + DUE + money + remedy + "entity Shop Shop; state " + state + cart + money
                    : "state " + state + root + ";" + cart + DUE + money + remedy;
            String migration = "state-migration " + state + cart + CENTS;
            String first = build.apply(CENTS, "");
            String widened = build.apply(EUROS, "");
            String ofWhole = OF_WHOLE.replace("message", list);
            String remedied = isOtherKind ? build.apply(EUROS, ofWhole) + migration : widened + migration + ofWhole;
            String[] logged = {first, widened + migration, widened.replace(DUE, DUE + "field day int;") + migration};

            assertThat(refusals(first, widened + migration))
                    .singleElement()
                    .extracting(Change::remedy)
                    .asString()
                    .contains(isOtherKind ? "()` of Payout from" : "()` from", "`@WireName(\"Due\")`");
            assertThat(refusals(first, remedied)).isEmpty();
            assertThat(warnings(first, remedied)).isEmpty();
            assertThat(refusals(first, widened)).isEmpty();
            assertThat(refusals(logged)).isEmpty();
            assertThat(warnings(logged)).singleElement().asString().contains("Money", "can never run");
        }
    }

    @Test
    void aMigrationMayWrapItsFormerType() {
        String wrapped = "state [Due];" + DUE + CENTS + "state-migration [Money];" + CENTS;

        assertThat(refusals("state [Money];" + CENTS, wrapped)).isEmpty();
        assertThat(warnings(wrapped)).isEmpty();
    }

    @Test
    void aMigrationOfTheWholeNeedsTheFormerPart() {
        String dated = REQUEST + DUE + "field day int;" + EUROS;

        assertThat(refusals(REQUEST + DUE + CENTS, dated + OF_PART + OF_WHOLE.replace(CENTS, EUROS)))
                .hasSize(1);
    }

    @Test
    void anotherKindMayMigrateAJob() {
        String job = "job [Due] [Money];" + DUE;

        assertThat(refusals(job + CENTS, job + EUROS + OF_PART + "entity Bank Bank;" + OF_WHOLE))
                .isEmpty();
    }
}
