package dev.pando.cluster;

/// How far apart two nodes are, according to their [Location]s. The constants are ordered, nearest first.
public enum Distance {
    SAME_NODE,
    /// Another node with the same region and the same zone.
    SAME_ZONE,
    /// A node of the same region whose zone is different or unknown.
    SAME_REGION,
    OTHER_REGION
}
