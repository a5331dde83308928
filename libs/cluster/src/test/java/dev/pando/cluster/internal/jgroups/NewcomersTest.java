package dev.pando.cluster.internal.jgroups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jgroups.Address;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Test;

final class NewcomersTest {

    private final Address first = new UUID(0, 1);
    private final Address second = new UUID(0, 2);

    private final AtomicLong now = new AtomicLong();
    private final Newcomers newcomers = new Newcomers(now::get, Timeouts.STANDARD);

    @Test
    void aMemberIsNewForAWhileEachTimeItEnters() {
        newcomers.viewInstalled(List.of(first));
        now.addAndGet(Newcomers.VIEW_AGE_MAX.toNanos() + 1);
        newcomers.viewInstalled(List.of(first, second));
        assertThat(newcomers.list()).containsExactly(second);

        now.addAndGet(Newcomers.VIEW_AGE_MAX.toNanos() + 1);
        assertThat(newcomers.list()).isEmpty();

        newcomers.viewInstalled(List.of(first));
        newcomers.viewInstalled(List.of(first, second));
        assertThat(newcomers.list()).containsExactly(second);
    }

    @Test
    void aMemberThatHasLeftIsNoNewcomer() {
        newcomers.viewInstalled(List.of(first, second));
        newcomers.viewInstalled(List.of(first));

        assertThat(newcomers.list()).containsExactly(first);
    }
}
