package dev.pando.horde.internal.supervisor.protocol;

import dev.pando.core.wire.WireName;
import java.util.Map;

/// What a server announces about the workers that its build can run.
///
/// @param manifest their types, in the format "manifest 1"
/// @param versions the `Handoff.version` of each kind that has run there, unless it is 1
/// @param makesSpecs whether the supervisor has the function from id to spec
/// @param halted whether the node takes no workers, see [dev.pando.horde.internal.supervisor.deploy.DeployCheck]
@WireName("dev.pando.horde.internal.supervisor.WorkerBuild")
public record WorkerBuild(String manifest, Map<String, Integer> versions, boolean makesSpecs, boolean halted) {

    public boolean readsLike(WorkerBuild other) {
        return makesSpecs == other.makesSpecs && manifest.equals(other.manifest);
    }
}
