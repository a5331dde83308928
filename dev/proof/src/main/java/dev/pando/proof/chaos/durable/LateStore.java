package dev.pando.proof.chaos.durable;

import dev.pando.core.StateStore;
import dev.pando.core.StateStoreException;
import dev.pando.core.Token;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// An injected bug: acknowledges each change at once, and stores it up to a second later.
record LateStore(StateStore store, Map<String, Runnable> late) implements StateStore {

    private static final long LATE_MILLIS = 1_000;

    static LateStore of(StateStore store) {
        LateStore made = new LateStore(store, new ConcurrentHashMap<>());
        Thread.ofVirtual().start(made::writeForEver);
        return made;
    }

    private void writeForEver() {
        try {
            while (true) {
                Thread.sleep(LATE_MILLIS);
                for (String key : List.copyOf(late.keySet())) {
                    Runnable write = late.remove(key);
                    if (write != null) {
                        write.run();
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Opening open(String key, Token token, Duration timeout) {
        return store.open(key, token, timeout);
    }

    @Override
    public boolean write(String key, Token token, Change change, Duration timeout) {
        late.put(key, () -> {
            try {
                store.write(key, token, change, timeout);
            } catch (StateStoreException e) {
                // That is the fault.
            }
        });
        return true;
    }
}
