/// What a cluster needs from the network, for those who bring another engine than JGroups.
///
/// Start with [dev.pando.cluster.spi.Engine]: membership, and reliable frames between members.
///
/// - `Refusal` is the kind of input that an engine refuses and reports.
/// - `Firewall` cuts nodes apart in tests.
@NullMarked
package dev.pando.cluster.spi;

import org.jspecify.annotations.NullMarked;
