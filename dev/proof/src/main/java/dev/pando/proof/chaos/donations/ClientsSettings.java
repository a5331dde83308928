package dev.pando.proof.chaos.donations;

import dev.pando.proof.chaos.testbed.InjectedBug;
import java.util.List;

/// The settings of the clients' process, passed on its standard input.
///
/// @param nodes where they take donations, as `host:port`; the first one is node1
/// @param perSecond how many donations all clients begin to send in a second, at most
/// @param givers the tokens of clients that may donate
/// @param reader the token of one that may read
/// @param admin the token of one that may erase
/// @param journals whether the nodes have journals
record ClientsSettings(
        List<String> nodes,
        long seed,
        int count,
        int perSecond,
        List<String> givers,
        String reader,
        String admin,
        boolean journals,
        InjectedBug bug) {}
