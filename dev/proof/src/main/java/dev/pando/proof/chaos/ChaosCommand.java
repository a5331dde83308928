package dev.pando.proof.chaos;

import dev.pando.cli.Subcommand;
import dev.pando.proof.chaos.children.ChaosHordeCommand;
import dev.pando.proof.chaos.donations.ChaosDonationsCommand;
import dev.pando.proof.chaos.durable.ChaosDurableCommand;
import dev.pando.proof.chaos.grants.ChaosGlobalCommand;
import dev.pando.proof.chaos.names.ChaosRegistryCommand;
import dev.pando.proof.chaos.network.ChaosNetworkCommand;
import dev.pando.proof.chaos.scale.ChaosScaleCommand;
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
            ChaosNetworkCommand.class,
            ChaosRegistryCommand.class,
            ChaosHordeCommand.class,
            ChaosGlobalCommand.class,
            ChaosDonationsCommand.class,
            ChaosDurableCommand.class,
            ChaosScaleCommand.class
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
