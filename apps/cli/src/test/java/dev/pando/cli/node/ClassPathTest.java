package dev.pando.cli.node;

import static dev.pando.cli.Invocation.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Pando;
import dev.pando.core.Node;
import dev.pando.core.Step;
import dev.pando.testkit.FreePorts;
import dev.pando.tools.Command;
import dev.pando.tools.Jdbc;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `pando node --class-path`, with an application that the tests' own class path lacks.
@Tag("slow")
class ClassPathTest {

    private static final String SOURCE = """
        package shop;
        import dev.pando.core.*;
        public record Till() implements GenServer<Till.Add, Integer> {
            public record Add(int cents) implements Call<Integer> {}
            public record Open() implements ProcessBody {
                public void run() { Self.node().start(new Till(), new Name("till")); IO.println("opened"); }
            }
            public Integer init() { return 1000; }
            public Step<Integer> handle(Add add, Integer sum) { return Step.reply(add, sum + add.cents(), sum); }
        }
        record Local(Thread thread) implements ProcessBody { public void run() {} }
        class Other { static { if (true) throw new Error("the search must not initialise a class"); } }
        """;

    @TempDir
    static Path folder;

    private final List<String> warnings = new ArrayList<>();

    @BeforeAll
    static void buildTheApplication() throws IOException {
        Files.writeString(folder.resolve("Till.java"), SOURCE);
        run("javac", "-proc:none", "-cp", Command.CLASS_PATH, "-d", path("classes"), path("Till.java"));
        run("jar", "cf", path("shop.jar"), "-C", path("classes"), ".");
    }

    @Test
    void serversAreFoundInFoldersAndJars() throws IOException {
        for (String entry : List.of("classes", "shop.jar")) {
            assertThat(ApplicationClasses.of(path(entry), warnings::add).protocols())
                    .extracting(Class::getName)
                    .containsExactly("shop.Local", "shop.Till", "shop.Till$Open");
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void theJarsOfAWildcardAreLoadedButNotSearched() throws Exception {
        ApplicationClasses classes = ApplicationClasses.of(path("*"), warnings::add);

        assertThat(classes.loader().loadClass("shop.Till")).isRecord();
        assertThat(warnings).singleElement().asString().contains("found no server", "without a wildcard");
    }

    @Test
    void aTypeThatTheShellCannotUseIsReported() throws IOException {
        try (Node node = Node.start("shell")) {
            ApplicationClasses.of(path("classes"), warnings::add).registerOn(node, warnings::add);
        }

        assertThat(warnings)
                .satisfiesExactly(
                        hidden -> assertThat(hidden).contains("shop.Local", "public"),
                        skipped -> assertThat(skipped).contains("shop.Local", "java.lang.Thread", "addProtocols"));
    }

    @Test
    void anUnreadableEntryIsRefused() {
        for (String entry : List.of("missing", "missing.jar", "missing/*", "Till.java")) {
            assertThat(refused("node", "--name", "n", "--class-path", path(entry)))
                    .contains("--class-path", entry);
        }
    }

    @Tag("thorough")
    @Test
    void aShellCallsServersByNameAndKeepsTypedCodeOnItsNode() throws Exception {
        List<Integer> ports = FreePorts.take(2);
        try (Terminal shop = Terminal.node(folder, "shop", ports.get(0), "-cp", path("shop.jar"));
                Terminal shell = Terminal.node(folder, "shell", ports.get(1), "--shell", "-cp", path("classes"))) {
            shop.shows("listens");
            shell.type("cluster.connect(\"127.0.0.1:" + ports.get(0) + "\", Duration.ofSeconds(30))");
            shell.shows("Optional[shop@localhost]");
            shell.type("node.spawn(NodeName.of(\"shop\"), new Till.Open())");
            shop.shows("opened");
            shell.type("/reset");
            shell.type("var till = new Name(\"till\").on(NodeName.of(\"shop\"))");
            shell.type("node.call(till, new Till.Add(234))");
            shell.shows("==> 1234");

            shell.type("record Typed() implements ProcessBody { public void run() {} }");
            for (String line : List.of(
                    "node.send(till, new Typed())",
                    "node.spawn(NodeName.of(\"shop\"), new Typed())",
                    "node.spawn(NodeName.of(\"shop\"), (ProcessBody) () -> {})")) {
                shell.type(line);
                shell.shows("was typed into the shell, so no other node has it; deploy it");
            }
            shell.type("worker(\"carts\", \"ada\")");
            shell.shows("found no worker 'ada' of the supervisor 'carts': shop@localhost has no such supervisor");
        }
    }

    record Visits(int id) implements Entity<Visits.Count, Integer> {
        record Count() implements Ask<Visits, Integer> {}

        @Override
        public Integer init() {
            return 0;
        }

        @Override
        public Step<Integer> handle(Count count, Integer sum) {
            return Step.reply(count, sum + 1, sum + 1);
        }
    }

    @Tag("thorough")
    @Test
    void aShellJoinsNodesOfEntitiesThroughTheirDatabaseAndTakesNoShard() throws Exception {
        try (Pando shop = Pando.builder(Visits.class).nodeName("shop").start(folder.resolve("data"));
                Terminal shell = Terminal.start(
                        folder,
                        "shell",
                        "node",
                        "--name",
                        "shell",
                        "--shell",
                        "--database",
                        path("data"),
                        "-cp",
                        path("classes"))) {
            ApplicationClasses.of(path("classes"), warnings::add).registerOn(shop.node(), warnings::add);
            shell.shows("up shop@localhost");
            shell.type("node.call(node.spawn(NodeName.of(\"shop\"), new Till()), new Till.Add(234))");
            shell.shows("==> 1234");

            for (int id = 0; id < 20; id++) {
                assertThat(shop.call(new Visits(id), new Visits.Count())).isEqualTo(1);
            }
            shell.type("/exit");
            assertThat(shell.exit()).isZero();
            assertThat(Jdbc.column(shop.dataSource()::getConnection, "select node from pando_node"))
                    .containsExactly("shop@localhost");
        }
    }

    private static String path(String name) {
        return folder + File.separator + name;
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}
