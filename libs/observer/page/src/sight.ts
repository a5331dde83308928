// Who sees whom. Only nodes that are up can be asked.

import type { Cluster, ClusterNode } from "./types";

/** Unknown when the first node cannot be asked. */
export function sees(from: ClusterNode, to: ClusterNode): boolean | undefined {
    return from.state === "up" ? from.sees?.includes(to.name) : undefined;
}

/** Pairs of running nodes of which one does not see the other: a partition. */
export function blindPairs(cluster: Cluster): [ClusterNode, ClusterNode][] {
    const running = cluster.nodes.filter((node) => cluster.nodes.some((other) => other !== node && sees(other, node)));
    return running.flatMap((one, index) =>
        running
            .slice(index + 1)
            .filter((other) => sees(one, other) === false || sees(other, one) === false)
            .map((other): [ClusterNode, ClusterNode] => [one, other]),
    );
}
