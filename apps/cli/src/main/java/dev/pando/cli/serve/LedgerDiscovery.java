package dev.pando.cli.serve;

import dev.pando.cli.node.Given;
import dev.pando.cli.node.MemberOptions;
import dev.pando.cli.node.NodeFile;
import dev.pando.cluster.ClusterConfig;
import dev.pando.core.Node;
import dev.pando.sql.DatabaseCluster;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import javax.sql.DataSource;

/// `--discover`: the nodes find each other through the ledger's database.
///
/// @param config the user's settings
/// @param hasAddress whether they include an address to listen on
record LedgerDiscovery(Given<ClusterConfig> config, boolean hasAddress) {

    /// Empty unless the option or the key `pando.discover` is set.
    static Optional<LedgerDiscovery> of(boolean option, MemberOptions member, NodeFile file) {
        if (!option && !file.service().discover()) {
            return Optional.empty();
        }
        var config = new Given<>(option ? "--discover" : "pando.discover", member.databaseCluster(file));
        if (!file.topologies().isEmpty()) {
            throw config.refused("finds all nodes in the database; remove pando.topologies");
        }
        return Optional.of(new LedgerDiscovery(config, member.hasAddress(file)));
    }

    static String uniqueName(String prefix) {
        return prefix + "-" + HexFormat.of().toHexDigits(new SecureRandom().nextInt());
    }

    DatabaseCluster join(Node node, DataSource database) {
        return MemberOptions.join(node, database, config, hasAddress);
    }
}
