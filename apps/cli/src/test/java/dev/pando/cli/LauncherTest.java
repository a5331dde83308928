package dev.pando.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.tools.Command;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// What users meet before a command runs: the launcher, the image and the help.
@Timeout(60)
@Tag("slow")
class LauncherTest {

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launcher is a shell script")
    void theLauncherPassesJavaOptsToTheJvm() throws Exception {
        Command launch = Command.of("../../build/launch", "none")
                .environment(Map.of("JAVA_OPTS", "-Dpando.sample=* -XshowSettings:properties -version"));

        assertThat(launch.mergeErrors().run().assertSuccess()).contains("pando.sample = *");
    }

    @Test
    void theImageHasTheLocalesAndCharsetsThatImportsNeed() throws Exception {
        assertThat(Files.readAllLines(Path.of("../../examples/Dockerfile")))
                .filteredOn(line -> line.startsWith("RUN jlink"))
                .singleElement()
                .asString()
                .contains("jdk.localedata", "jdk.charsets");
    }

    @Test
    void helpIsACommand() {
        assertThat(Invocation.pando("help")).isEqualTo(Invocation.pando("--help"));
    }

    @Test
    void theHelpOfTheDemoFitsOneScreen() {
        String help = Invocation.pando("help", "demo").out();

        assertThat(help).contains("--input=FILE", "pando import --help");
        assertThat(help.lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
    }

    @ParameterizedTest
    @ValueSource(strings = {"serve", "node"})
    void aTakenPortIsOneMessageThatNamesTheOption(String command) throws Exception {
        try (var taken = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();

            assertThat(Invocation.refused(command, "--name", "a", "--http", address))
                    .contains("cannot listen on " + address, "--http HOST:PORT");
        }
    }

    /// A list of commands shows only the first paragraph of each description.
    @Test
    void helpListsEachCommandWithWholeSentences() {
        assertThat(subcommands(Main.commandLine()))
                .filteredOn(command -> command.getCommandSpec().usageMessage().description().length > 0)
                .isNotEmpty()
                .allSatisfy(command -> assertThat(
                                command.getCommandSpec().usageMessage().description()[0])
                        .as(command.getCommandName())
                        .endsWith("."));
    }

    private static Stream<CommandLine> subcommands(CommandLine command) {
        return command.getSubcommands().values().stream()
                .flatMap(one -> Stream.concat(Stream.of(one), subcommands(one)));
    }
}
