package dev.pando.proof.chaos;

import dev.pando.cli.Subcommand;
import dev.pando.proof.chaos.children.HordeCommand;
import dev.pando.proof.chaos.donations.DonationsCommand;
import dev.pando.proof.chaos.durable.DurableCommand;
import dev.pando.proof.chaos.grants.GlobalCommand;
import dev.pando.proof.chaos.names.RegistryCommand;
import dev.pando.proof.chaos.network.NetworkCommand;
import dev.pando.proof.chaos.scale.ScaleCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `pando chaos`.
@Command(
        name = "chaos",
        mixinStandardHelpOptions = true,
        description = "Disturbs real nodes of this machine, and looks whether what is promised holds.",
        subcommands = {
            NetworkCommand.class,
            RegistryCommand.class,
            HordeCommand.class,
            GlobalCommand.class,
            DonationsCommand.class,
            DurableCommand.class,
            ScaleCommand.class
        })
public final class ChaosCommand implements Subcommand, Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "say what to disturb, for instance: pando chaos network");
    }
}
