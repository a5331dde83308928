package dev.pando.entities.internal;

import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.Location;
import dev.pando.core.Node;
import dev.pando.entities.internal.base.Environment;
import dev.pando.entities.internal.base.Kinds;
import dev.pando.entities.internal.base.Settings;
import dev.pando.entities.internal.upgrade.Builds;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.jdbc.ExistingStore;
import dev.pando.sql.internal.jdbc.NodeDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import javax.sql.DataSource;

/// Runs the checks of a node's start without joining its cluster, and without a write.
public final class Preflight {

    private Preflight() {}

    /// Checks each database of the settings.
    ///
    /// @param shared empty if that database does not exist yet
    /// @return warnings
    public static List<String> check(Settings settings, Optional<DataSource> shared) {
        var kinds = new Kinds(settings, false);
        Optional<String> region = Location.of(settings.cluster()
                        .apply(ClusterConfig.of(settings.name()))
                        .labels())
                .region()
                .filter(_ -> kinds.hasRegional());
        try (Node node = Node.start("check", kinds.protocols())) {
            var environment = new Environment(node, settings, kinds);
            List<String> warnings = new ArrayList<>(check(environment, shared, settings.name(), false));
            if (region.isPresent()) {
                Optional<DataSource> regional =
                        settings.regionalDatabase().map(Supplier::get).or(() -> shared);
                warnings.addAll(check(environment, regional, Databases.regionalCluster(settings, region.get()), true));
            }
            return List.copyOf(warnings);
        }
    }

    private static List<String> check(
            Environment environment, Optional<DataSource> source, String cluster, boolean regional) {

        if (environment.kinds().names(regional).isEmpty()) {
            return List.of();
        }
        List<String> unchecked = new ArrayList<>(Builds.checkWithoutLog(environment, regional));
        unchecked.addFirst("no build of the cluster '" + cluster
                + "' has stored its types in this database, so nothing was compared");
        if (source.isEmpty()) {
            return unchecked;
        }
        Settings settings = environment.settings();
        try (var database = new NodeDatabase(source.get(), settings.name(), settings.schema(), OptionalInt.of(0));
                EntityStore store = ExistingStore.open(database, cluster).orElse(null)) {
            return store == null
                    ? unchecked
                    : new Builds(environment, Databases.requireShards(settings, store), regional)
                            .checkAll()
                            .orElse(unchecked);
        }
    }
}
