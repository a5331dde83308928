package dev.pando;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.core.Call;
import dev.pando.core.Durability;
import dev.pando.core.DurableServer;
import dev.pando.core.Step;
import dev.pando.core.wire.WireName;
import dev.pando.tools.Javac;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// The verdict of [StoredTypes] on each change in the manual, and the line that it suggests.
@Tag("slow")
final class ChangedTypesTest {

    private static final String ACCOUNT = """
        record Account(String bank, int number) implements Entity<Account.Request, Account.State> {
            enum Tier { BASIC, GOLD }
            record Owner(String name) {}
            record State(int cents, Tier tier, List<Owner> owners, @WireDefault("EUR") String currency) {}
            sealed interface Request {}
            record Add(long n) implements Request, Ask<Account, Long> {}
            record Close() implements Request {}
            record Mail(String to) implements Action { public void run(String id) {} }
            public State init() { throw new AssertionError(); }
            public Step<State> handle(Request request, State state) { throw new AssertionError(); }
        }
        """;

    private static final String MIGRATION = """
        @WireName("Account$State") record Former(int cents, Tier tier, List<Owner> owners,
            @WireDefault("EUR") String currency) {}
        public List<StateMigration<State>> migrations() { return List.of(StateMigration.from(Former.class, _ -> null)); }
        Account { if (!bank.matches("[A-Z]{8}")) throw new IllegalArgumentException(); }
        enum Tier
        """;

    private static final String NULLABLE =
            "@java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME)" + " @interface Nullable {}";

    private static final String MIGRATED = edit("int cents", "BigDecimal cents", "enum Tier", MIGRATION);

    /// @param verdict empty for a safe change
    private record Case(String before, String after, List<String> verdict) {}

    private static final SequencedMap<String, Case> CASES = new LinkedHashMap<>();

    static {
        change("another package", ACCOUNT);
        change("reordered members", edit("int cents, Tier tier", "Tier tier, int cents", "BASIC, GOLD", "GOLD, BASIC"));
        change("added fields", edit("String name", "String name, Optional<String> mail, boolean vip"));
        change("added field with a default", edit("long n", "long n, @WireDefault(\"PT1M\") Duration delay"));
        change("removed primitive", edit("record State(int cents,", "@RemovedFields(\"cents\") record State("));
        change("undeclared removal", edit("int cents,", ""), "breaking", "`@RemovedFields(\"cents\")`");
        change("dropped answer", edit("Long>", "Void>"), "breaking", "add a new request");
        change("migration from today's type", edit("enum Tier", MIGRATION), "breaking", "can never run");
        change("renamed id", edit("int number", "int nr"));
        change("named field", edit("int cents", "@WireName(\"cents\") int balance"));
        change("named constant", edit("GOLD", "@WireName(\"GOLD\") PREMIUM"));
        change("named type", edit("record Add", "@WireName(\"Account$Add\") record Deposit"));
        change("named entity", "@WireName(\"Account\") " + edit("Account", "Wallet"));
        change("replaced field", edit("record State(int cents", "@RemovedFields(\"cents\") record State(int points"));
        change("added nullable field", edit("String name", "String name, @Nullable String mail") + NULLABLE);
        change("nullable text", edit("String name", "@Nullable String name") + NULLABLE, "one-way", "@Nullable String");
        change(
                "nullable number",
                edit("int cents", "@Nullable Integer cents") + NULLABLE,
                "breaking",
                "default of `cents`",
                "pando.migrate");
        change("generic record", edit("Owner(String", "Owner<T>(T", "List<Owner>", "List<Owner<String>>"));
        change(
                "another type argument",
                edit("Owner(String", "Owner<T>(T", "List<Owner>", "List<Owner<Long>>"),
                "breaking",
                "Owner.name");
        change(
                "removed text",
                edit("record Owner(String name", "@RemovedFields(\"name\") record Owner("),
                "one-way",
                "`name`");
        change("added constant", edit("GOLD", "GOLD, STAFF"), "one-way", "`STAFF`");
        change(
                "added request",
                edit("record Close", "record Open() implements Request {} record Close"),
                "one-way",
                "Account.Open");
        change("widened number", edit("int cents", "long cents"), "one-way", "Account.State.cents");
        change("migration", MIGRATED, "one-way", "before a migration");
        change(
                "added record with a migration",
                edit("int cents", "int cents, Owner payer", "enum Tier", MIGRATION),
                "one-way",
                "before a migration");
        change(
                "renamed field",
                edit("int cents", "int balance"),
                "breaking",
                "`@WireName(\"cents\")` on `balance`",
                "`@RemovedFields(\"cents\")`");
        change(
                "renamed nested field",
                edit("String name", "String title"),
                "breaking",
                "`@WireName(\"name\")` on `title`");
        change(
                "renamed field of an action",
                edit("String to", "String address"),
                "breaking",
                "`@WireName(\"to\")` on `address`");
        change("renamed constant", edit("GOLD", "PREMIUM"), "breaking", "`@WireName(\"GOLD\")` on `PREMIUM`");
        change(
                "renamed request",
                edit("Add", "Deposit"),
                "breaking",
                "`@WireName(\"Account$Add\")` on `Account.Deposit`");
        change("renamed entity", edit("Account", "Wallet"), "breaking", "`@WireName(\"Account\")` on `Wallet`");
        change(
                "renamed request of a named entity",
                "@WireName(\"Account\") " + edit("Account", "Wallet", "Add", "Deposit"),
                "breaking",
                "`@WireName(\"Account$Add\")` on `Wallet.Deposit`");
        change(
                "moved field",
                edit("int cents,", "", "String name", "String name, int cents"),
                "breaking",
                "`cents` to Account.Owner");
        change("added enum", edit("long n", "long n, Tier tier"), "breaking", "`@WireDefault(\"BASIC\")` on `tier`");
        change("changed default", edit("EUR", "USD"), "breaking", "`@WireDefault(\"EUR\")` on `currency`");
        change("retyped collection", edit("List<Owner>", "Set<Owner>"), "breaking", "`migrations()`");
        change("retyped answer", edit("Long>", "String>"), "breaking", "`messageMigrations()`");
        change(
                "removed request",
                edit("record Close() implements Request {}", ""),
                "breaking",
                "retire(\"Account.Close\")");
        change(
                "reordered id",
                edit("String bank, int number", "int number, String bank"),
                "breaking",
                "changed its id");
        change("in memory", edit("implements Entity", "implements InMemoryEntity"), "breaking", "no longer stores");
        CASES.put(
                "removed field beside a migration",
                new Case(
                        MIGRATED,
                        MIGRATED.replace(
                                "record State(BigDecimal cents, Tier tier, List<Owner> owners,",
                                "@RemovedFields(\"owners\") record State(BigDecimal cents, Tier tier,"),
                        List.of()));
        CASES.put(
                "deleted migration",
                new Case(
                        MIGRATED,
                        edit("int cents", "BigDecimal cents"),
                        List.of("breaking", "pando.migrate(Account.class)")));
    }

    @TempDir
    Path folder;

    private static void change(String name, String after, String... verdict) {
        CASES.put(name, new Case(ACCOUNT, after, List.of(verdict)));
    }

    private static String edit(String... replacements) {
        String source = ACCOUNT;
        for (int i = 0; i < replacements.length; i += 2) {
            assertThat(source).contains(replacements[i]);
            source = source.replace(replacements[i], replacements[i + 1]);
        }
        return source;
    }

    @TestFactory
    Stream<DynamicTest> eachChangeIsSafeOrOneWayOrBreaking() throws IOException {
        List<String> sources = new ArrayList<>(List.of(ACCOUNT, MIGRATED));
        CASES.values().forEach(each -> sources.add(each.after()));
        ClassLoader builds = compile(sources);
        return CASES.entrySet().stream()
                .map(named -> DynamicTest.dynamicTest(named.getKey(), () -> {
                    Case change = named.getValue();
                    Path file = folder.resolve(named.getKey());
                    StoredTypes.verify(file, builds.loadClass("p" + sources.indexOf(change.before()) + ".Account"));
                    String before = Files.readString(file);
                    Class<?> after = builds.loadClass("p" + sources.lastIndexOf(change.after())
                            + (change.after().contains("Wallet") ? ".Wallet" : ".Account"));

                    if (change.verdict().isEmpty()) {
                        StoredTypes.verify(file, after);
                        Path renewed = folder.resolve("renewed " + named.getKey());
                        StoredTypes.verify(renewed, after);
                        assertThat(file).hasSameTextualContentAs(renewed);
                    } else {
                        assertThatThrownBy(() -> StoredTypes.verify(file, after))
                                .isInstanceOf(AssertionError.class)
                                .hasMessageContainingAll(change.verdict().toArray(String[]::new));
                        assertThat(file).hasContent(before);
                    }
                }));
    }

    private ClassLoader compile(List<String> sources) throws IOException {
        List<JavaFileObject> files = new ArrayList<>();
        for (int i = 0; i < sources.size(); i++) {
            String head = "package p" + i
                    + "; import module java.base; import dev.pando.*; import dev.pando.core.Step; import"
                    + " dev.pando.core.wire.*;";
            files.add(Javac.source("Build" + i, head + sources.get(i)));
        }
        Javac.onTestClassPath().compile(folder, files);
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, Pando.class.getClassLoader());
    }

    @WireName("shop.Till")
    record Till() implements DurableServer<Till.Count, Till.Cash> {
        @WireName("shop.Count")
        record Count() implements Call<Integer> {}

        @WireName("shop.Cash")
        record Cash(int coins) {}

        @Override
        public Durability durability() {
            return Durability.of("till");
        }

        @Override
        public Cash init() {
            return new Cash(0);
        }

        @Override
        public Step<Cash> handle(Count count, Cash cash) {
            return Step.reply(count, cash.coins(), cash);
        }
    }

    @Test
    void aServersTypesAreKnownByTheirFullNames() throws IOException {
        Path file = folder.resolve("types.txt");
        StoredTypes.verify(file, Till.class);
        Files.writeString(
                file,
                Files.readString(file).replace("shop.Count", "store.Count").replace("coins", "cents"));

        assertThatThrownBy(() -> StoredTypes.verify(file, Till.class))
                .hasMessageContainingAll("@WireName(\"store.Count\")", "@WireName(\"cents\")");
    }

    @Test
    void aFileAsWindowsSavesItIsLeftAlone() throws IOException {
        Path file = folder.resolve("types.txt");
        StoredTypes.verify(file, Till.class);
        String saved = "\uFEFF" + Files.readString(file).replace("\n", " \r\n");

        for (Charset charset : List.of(UTF_8, StandardCharsets.UTF_16LE)) {
            Files.writeString(file, saved, charset);
            StoredTypes.verify(file, Till.class);
            assertThat(Files.readString(file, charset)).isEqualTo(saved);
        }
    }

    @Test
    void aMergeConflictIsReportedWithItsLine() throws IOException {
        Path file = Files.writeString(folder.resolve("types.txt"), "format 1\n<<<<<<< HEAD\n");

        assertThatThrownBy(() -> StoredTypes.verify(file, Till.class))
                .hasMessageContainingAll("types.txt, line 2", "Restore");
    }
}
