package dev.pando.core;

import java.util.List;

/// The behaviour, links and monitors of a process, see [Node#relations].
///
/// @param behaviour such as a [Supervisor] or a [GenServer]
/// @param links the processes that it is linked to, with its parent if the two are linked
/// @param monitors the destinations that it monitors
/// @param watchers the processes that monitor it
public record ProcessRelations(Behaviour behaviour, List<Pid> links, List<Dest> monitors, List<Pid> watchers) {

    public ProcessRelations {
        links = List.copyOf(links);
        monitors = List.copyOf(monitors);
        watchers = List.copyOf(watchers);
    }
}
