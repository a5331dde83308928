package dev.pando.shop;

import dev.pando.Pando;
import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.GenServer;
import dev.pando.core.Name;
import dev.pando.core.Step;
import dev.pando.spring.PandoCustomizer;
import org.springframework.stereotype.Component;

/// A child of the node's tree that crashes at its first message, and at each start after that.
@Component
public final class Fuse implements PandoCustomizer, GenServer<Fuse.Blow, Boolean> {

    public static final Name NAME = new Name("fuse");

    public record Blow() implements Cast {}

    private volatile boolean blown;

    @Override
    public void customize(Pando.Builder builder) {
        builder.child(_ -> ChildSpec.of(NAME.value(), this).name(NAME));
    }

    @Override
    public Boolean init() {
        if (blown) {
            throw new IllegalStateException("the fuse is blown");
        }
        return true;
    }

    @Override
    public Step<Boolean> handle(Blow blow, Boolean state) {
        blown = true;
        throw new IllegalStateException("the fuse blows");
    }
}
