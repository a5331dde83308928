package dev.pando.core;

/// A right that ends by itself unless it is renewed, and with it the process that has it: see [Node#grant].
///
/// A process looks at its leases before each message that it handles, and at every verb of [Self]; so one whose
/// JVM was paused for longer than the lease does not go on as if nothing had happened.
public interface Lease {

    /// Whether the right has not ended. Asked by the threads of all holders; must not block.
    boolean isValid();

    /// What a holder exits with when it has ended.
    ExitReason over();
}
