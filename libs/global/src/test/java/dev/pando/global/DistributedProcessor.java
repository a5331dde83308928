package dev.pando.global;

import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Registration.Registered;
import dev.pando.core.Registration.Taken;
import dev.pando.core.Self;
import java.math.BigDecimal;
import java.util.Optional;

record DistributedProcessor(Node node, GlobalRegistry global) {

    record Donation(BigDecimal amount) {}

    Pid start() {
        Pid pid = node.spawn(() -> process(node.name().toString()));
        return switch (global.register("donation_processor", pid, "")) {
            case Registered _ -> pid;
            case Taken(Pid other) -> {
                node.exit(pid, ExitReason.shutdown());
                yield other;
            }
        };
    }

    private static void process(String node) {
        while (true) {
            BigDecimal amount = Self.receive(Donation.class).amount();
            BigDecimal zakat = amount.multiply(new BigDecimal("0.025"));
            IO.println("[" + node + "] Processed: $" + amount + ", Zakat: $" + zakat);
        }
    }

    boolean sendToProcessor(Donation donation) {
        Optional<Pid> processor = global.lookup("donation_processor");
        processor.ifPresent(pid -> node.send(pid, donation));
        return processor.isPresent();
    }
}
