/// The console, meters and health checks of a node that runs entities. Start with [EntityObserver].
///
/// `EntityChecks`, `EntityMeters` and `ConsoleSource` read the runtime's `Inspector`. Only this package needs
/// `pando-entities`.
@NullMarked
package dev.pando.observer.entities;

import org.jspecify.annotations.NullMarked;
