package dev.pando.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The quick half of `OperatorPagesIT`: no shell block escapes it.
class OperatorPagesTest {

    @Test
    void everyCommandOfTheOperatorsPagesIsKnown() throws IOException {
        List<PrintedCommand> commands = new ArrayList<>();
        for (String page : PrintedCommand.pages()) {
            commands.addAll(PrintedCommand.of(page));
        }

        assertThat(commands).hasSizeGreaterThan(10);
        assertThat(commands.stream()
                        .filter(command -> KnownCommands.find(command).isEmpty()))
                .as("add these to KnownCommands, or fence a block that is no shell as ```text")
                .isEmpty();
    }

    @Test
    void blocksAreSplitIntoCommands() {
        String page = """
            ```java
            var notShell = 1;
            ```
            1. In a list:

               ```
               one \\
                 --more
               # a comment
               two |
                 three
               ```
            ```sh
            cat > file <<'END'
            text
            END
            for n in 1 2; do
                echo $n
            done
            ```
            """;

        assertThat(PrintedCommand.in("page.md", page))
                .extracting(PrintedCommand::text)
                .containsExactly(
                        "one \\\n  --more",
                        "two |\n  three",
                        "cat > file <<'END'\ntext\nEND",
                        "for n in 1 2; do\n    echo $n\ndone");
    }
}
