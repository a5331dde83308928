package dev.pando.horde;

import dev.pando.core.GenServer;
import dev.pando.core.Step;
import java.util.List;

/// A child that handles messages as a [Worker] does, but starts or ends in another way.
interface WorkerVariant extends GenServer<Worker.Message, Census> {

    String id();

    @Override
    default List<Class<?>> resources() {
        return List.of(Census.class);
    }

    @Override
    default Step<Census> handle(Worker.Message message, Census census) {
        return new Worker(id()).handle(message, census);
    }
}
