package dev.pando.cli.entities;

import dev.pando.cli.Subcommand;
import picocli.CommandLine.Command;

/// `pando entities`.
@Command(
        name = "entities",
        mixinStandardHelpOptions = true,
        subcommands = {EntitiesCopyCommand.class, EntitiesExportCommand.class},
        description = "Copies or exports the stored data of entities. See docs/operate/moving-data.md.")
public final class EntitiesCommand implements Subcommand {}
