// The nodes of each region, and the round trips between regions.

import type { ClusterNode } from "./types";

export interface Region {
    /** Undefined for the nodes without a region label. */
    name?: string;
    nodes: ClusterNode[];
}

/** In the order of their names, and the nodes without a region last. Inside a region, nodes are ordered by zone. */
export function regions(nodes: ClusterNode[]): Region[] {
    const zone = (node: ClusterNode) => node.labels?.zone ?? "";
    return [...Map.groupBy(nodes, (node) => node.labels?.region)]
        .map(([name, here]) => ({ name, nodes: name === undefined ? here : here.toSorted((one, other) => zone(one).localeCompare(zone(other))) }))
        .sort((one, other) => (one.name === undefined ? 1 : other.name === undefined ? -1 : one.name.localeCompare(other.name)));
}

/** The median of the round trips that the nodes of one region measure to those of another, or of the same. */
export function roundTripMillis(from: Region, to: Region): number | undefined {
    const peers = new Set(to.nodes.map((node) => node.name));
    const times = from.nodes
        .flatMap((node) => node.links ?? [])
        .flatMap((link) => (peers.has(link.peer) && link.roundTripMillis !== undefined ? [link.roundTripMillis] : []))
        .sort((one, other) => one - other);
    return times[Math.floor(times.length / 2)];
}
