/// Halts a new node whose build would lose running workers.
///
/// - [DeployCheck]: compares this build with the workers that placement could bring here
/// - [FailedRestores]: finds the kinds of workers that this build cannot restore
@NullMarked
package dev.pando.horde.internal.supervisor.deploy;

import org.jspecify.annotations.NullMarked;
