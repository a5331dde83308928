package dev.pando.horde.internal.supervisor;

import java.util.Map;

/// What a server announces about the workers that its build can run.
///
/// @param manifest their types, in the format "manifest 1"
/// @param versions the `Handoff.version` of each kind that has run there, unless it is 1
/// @param makesSpecs whether the supervisor has the function from id to spec
/// @param halted whether the node takes no workers, see [DeployCheck]
record WorkerBuild(String manifest, Map<String, Integer> versions, boolean makesSpecs, boolean halted) {

    boolean readsLike(WorkerBuild other) {
        return makesSpecs == other.makesSpecs && manifest.equals(other.manifest);
    }
}
