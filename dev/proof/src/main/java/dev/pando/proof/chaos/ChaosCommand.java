package dev.pando.proof.chaos;

import dev.pando.cli.Subcommand;
import dev.pando.proof.chaos.children.HordeScenario;
import dev.pando.proof.chaos.donations.DonationsScenario;
import dev.pando.proof.chaos.durable.DurableScenario;
import dev.pando.proof.chaos.entities.EntitiesScenario;
import dev.pando.proof.chaos.grants.GlobalScenario;
import dev.pando.proof.chaos.names.RegistryScenario;
import dev.pando.proof.chaos.network.NetworkScenario;
import dev.pando.proof.chaos.regions.RegionsScenario;
import dev.pando.proof.chaos.scale.ScaleScenario;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `pando chaos`.
@Command(
        name = "chaos",
        mixinStandardHelpOptions = true,
        description = "Injects faults into real nodes on this machine, and checks the guarantees.",
        subcommands = {
            NetworkScenario.class,
            RegistryScenario.class,
            HordeScenario.class,
            GlobalScenario.class,
            DonationsScenario.class,
            DurableScenario.class,
            EntitiesScenario.class,
            RegionsScenario.class,
            ScaleScenario.class
        })
public final class ChaosCommand implements Subcommand, Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "name a scenario, for instance: pando chaos network");
    }
}
