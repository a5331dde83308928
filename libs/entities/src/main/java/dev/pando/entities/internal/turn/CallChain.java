package dev.pando.entities.internal.turn;

import dev.pando.entities.internal.base.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/// The entities whose handlers wait for the current one, so that a call to one of them is known as a deadlock.
///
/// @param callers each as its kind and id, or as a pseudonym
public record CallChain(List<String> callers, Address entity) {

    private static final ScopedValue<CallChain> CURRENT = ScopedValue.newInstance();

    /// The entities that will wait for a call of the current thread; as pseudonyms if the call leaves a region.
    ///
    /// @param region of the callee
    public static List<String> waitingFor(String region) {
        if (!CURRENT.isBound()) {
            return List.of();
        }
        CallChain chain = CURRENT.get();
        List<String> waiting = new ArrayList<>(chain.callers);
        waiting.add(chain.entity.key().toString());
        String own = chain.entity.region();
        if (!own.equals(Address.GLOBAL) && !own.equals(region)) {
            waiting.replaceAll(Address::pseudonym);
        }
        return waiting;
    }

    <T> T call(Callable<T> code) throws Exception {
        return ScopedValue.where(CURRENT, this).call(code::call);
    }
}
