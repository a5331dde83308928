package dev.pando.compat.cluster;

import dev.pando.compat.Waits;
import dev.pando.core.Call;
import dev.pando.core.ExitException;
import dev.pando.core.GenServer;
import dev.pando.core.Name;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Registration;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.core.Token;
import java.util.List;
import java.util.Optional;

/// Tells what its node sees of the cluster, and does things there for the test.
final class Desk implements GenServer<Desk.Message, Integer> {

    static final Name NAME = new Name("desk");
    static final String GROUP = "desks";
    /// A name that a process of the test holds all the time.
    static final String HELD = "held";

    private final Shop shop;

    Desk(Shop shop) {
        this.shop = shop;
    }

    sealed interface Message {}

    record Look() implements Message, Call<View> {}

    /// @param desks members of the group
    /// @param names holders of the names of all members, where there is one
    /// @param held who holds [#HELD]
    /// @param supervisors nodes that run children
    record View(List<NodeName> nodes, int desks, List<Pid> names, Optional<Pid> held, int supervisors) {}

    /// Has a till take an amount; `false` when it is not known whether it did.
    record Pass(String till, int amount) implements Message, Call<Boolean> {}

    /// Has a majority grant a name, and gives it up; empty when it was taken.
    record Claim(String key) implements Message, Call<Optional<Token>> {}

    @Override
    public Integer init() {
        shop.groups().join(GROUP, Self.pid());
        shop.names().register(Self.node().name().toString(), Self.pid(), "open");
        return 0;
    }

    @Override
    public Step<Integer> handle(Message message, Integer state) {
        return switch (message) {
            case Look look -> Step.reply(look, look(), state);
            case Pass pass -> Step.reply(pass, pass(pass), state);
            case Claim claim -> Step.reply(claim, claim(claim.key()), state);
        };
    }

    private View look() {
        return new View(
                shop.cluster().nodes(),
                shop.groups().members(GROUP).size(),
                Shop.MEMBERS.stream()
                        .flatMap(member ->
                                shop.names().lookup(NodeName.of(member).toString()).stream())
                        .toList(),
                shop.grants().lookup(HELD),
                shop.tills().statusOf(Self.node().name(), Waits.LIMIT).nodes());
    }

    private boolean pass(Pass pass) {
        try {
            shop.router().call(pass.till(), new Till.Take(pass.amount()), Waits.LIMIT);
            return true;
        } catch (ExitException e) {
            return false;
        }
    }

    private Optional<Token> claim(String key) {
        Registration outcome = shop.grants().register(key, Self.pid(), "claimed", Waits.LIMIT);
        if (outcome instanceof Registration.Registered(Token token)) {
            shop.grants().unregister(key);
            return Optional.of(token);
        }
        return Optional.empty();
    }
}
