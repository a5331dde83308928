package dev.pando.sql.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SqlTextTest {

    @Provide
    Arbitrary<String> quoted() {
        return Arbitraries.of("; commit", " returning ", " $1 ", "'", "\"", "\\", "--", "\n", "/* ", "$$ ", "e")
                .list()
                .ofMaxSize(8)
                .map(parts -> String.join("", parts))
                .flatMap(text -> Arbitraries.of(
                        "'" + text.replace("'", "''") + "'",
                        "E'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'",
                        '"' + text.replace("\"", "\"\"") + '"',
                        "$tag$" + text + "$tag$",
                        "/*" + text + "*/",
                        "--" + text.replace("\n", "") + "\n"));
    }

    @Property(seed = "1", tries = 500)
    void literalsAndCommentsAreNeverCodeAndHideNone(@ForAll("quoted") String first, @ForAll("quoted") String second) {
        String insert = "insert into t values (" + first + ", " + second + ");";

        SqlText text = SqlText.of(insert);
        assertThat(text.onlyChangesRows()).isTrue();
        assertThat(List.of(text.controlsTransaction(), text.hasSeveralStatements(), text.hasNumberedParameters()))
                .containsOnly(false);
        assertThat(SqlText.of(insert + " commit").controlsTransaction()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "ROLLBACK, true",
        "end, true",
        "rollback work to savepoint a, false",
        "select case when a then b end, false",
        "comment on table t is null, false"
    })
    void savepointsAndLookAlikesAreNoTransactionControl(String sql, boolean controls) {
        assertThat(SqlText.of(sql).controlsTransaction()).isEqualTo(controls);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "select 1; SET role a | true",
                "select set_config(?, ?, false) | true",
                "select set_config(?, ?, true), coalesce(a, false) | false",
                "set  local role a | false",
                "set constraints all deferred | false",
                "update t set a = 1 | false"
            })
    void localSettingsAndUpdatesDoNotChangeTheSession(String sql, boolean changes) {
        assertThat(SqlText.of(sql).changesSession()).isEqualTo(changes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"?", "?;", "? -- why?", "(?, '?;(', \"?\") /* a */ /* b? */", "$$ ? $$, ?"})
    void literalsAndCommentsHaveNoParameters(String sql) {
        assertThat(SqlText.isSelfDelimiting(sql, 1)).isTrue();
        assertThat(SqlText.isSelfDelimiting(sql, 2)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'a",
                "\"a",
                "$$ a",
                "(a",
                "/* a",
                "/* /* a */",
                "/* a /*/",
                "'a\\'",
                "{d",
                "a; -- b",
                "a; /* b */;",
                "é$a$ ; $a$",
                "?",
                "$1"
            })
    void aStatementThatCouldSwallowTheNextIsNotSelfDelimiting(String sql) {
        assertThat(SqlText.isSelfDelimiting(sql, 0)).isFalse();
    }

    @Test
    void aLongLiteralNeedsNoDeepStack() {
        assertThat(SqlText.of("select E'" + "a\\n".repeat(100_000) + "'").code())
                .isEqualToIgnoringWhitespace("select _");
    }
}
