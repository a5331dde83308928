package dev.pando.cluster;

import java.util.Map;
import java.util.Optional;

/// Where a node runs, according to its labels `region` and `zone`.
///
/// ```java
/// ClusterConfig config = ClusterConfig.of("shop").label(Location.REGION, "eu").label(Location.ZONE, "eu-a");
/// IO.println(Location.of(config.labels()).region());
/// ```
///
/// The nodes without a `region` label form one region of their own, so a cluster without labels is a single
/// region. A zone belongs to its region: two regions may use the same zone names.
///
/// @param region a group of data centres with fast links between them
/// @param zone a part of the region that can fail by itself
public record Location(Optional<String> region, Optional<String> zone) {

    /// The key of the label that names a node's region.
    public static final String REGION = "region";

    /// The key of the label that names a node's zone.
    public static final String ZONE = "zone";

    /// The location of a node with these labels.
    public static Location of(Map<String, String> labels) {
        return new Location(Optional.ofNullable(labels.get(REGION)), Optional.ofNullable(labels.get(ZONE)));
    }

    public boolean sameRegion(Location other) {
        return region.equals(other.region);
    }

    /// The distance between two different nodes at these locations; never [Distance#SAME_NODE].
    public Distance distanceTo(Location other) {
        if (!sameRegion(other)) {
            return Distance.OTHER_REGION;
        }
        return zone.isPresent() && zone.equals(other.zone) ? Distance.SAME_ZONE : Distance.SAME_REGION;
    }
}
