// The voters of registries and distributed supervisors, and the leases of the nodes that use a registry.

import { useGet } from "../hooks";
import { model } from "../model";
import { ActionButton } from "../parts/action";
import { count, many, short } from "../text";
import type { VotingRegistry } from "../types";

export function VotersView() {
    const { value, problem } = useGet<{ registries: VotingRegistry[] }>("api/voters", 1_000);
    if (problem) return <p class="problem">{problem}</p>;
    if (!value) return <p class="quiet">Asking the node…</p>;
    if (value.registries.length === 0) return <p class="quiet">No registry or supervisor with voters runs here.</p>;
    return (
        <>
            {value.registries.map((registry) => (
                <Registry key={registry.name} registry={registry} />
            ))}
        </>
    );
}

function Registry({ registry }: { registry: VotingRegistry }) {
    const { name, leader, term, quorum, voters, sessions = [] } = registry;
    const elects = registry.kind !== "supervisor";
    const up = voters.filter((voter) => voter.state === "up").length;
    return (
        <section class="card">
            <h2>{name}</h2>
            {quorum === false ? (
                <p class="problem">
                    No majority: {up} of {many(voters.length, "voter")} up. {elects ? "No name is granted" : `No ${model.noun.one} runs`} until more come back.
                </p>
            ) : (
                <p>
                    {up} of {many(voters.length, "voter")} up
                    {!elects ? `; ${model.noun.many} run while a majority is` : leader ? `, led by ${short(leader)}` : ", electing a leader"}
                    {elects && term !== undefined && ` in term ${count(term)}`}.
                </p>
            )}
            <div class="pair">
                <table>
                    <caption>Voters</caption>
                    <thead>
                        <tr>
                            <th scope="col">Node</th>
                            <th scope="col">State</th>
                            {elects && (
                                <th scope="col" class="number">
                                    Entries behind
                                </th>
                            )}
                            <td />
                        </tr>
                    </thead>
                    <tbody>
                        {voters.map((voter) => (
                            <tr key={voter.node}>
                                <th scope="row" title={voter.node}>
                                    {short(voter.node)}
                                </th>
                                <td>
                                    <span class={`state ${voter.state}`}>
                                        {voter.state === "lost" ? "Lost" : voter.node === leader ? "Leader" : "Up"}
                                    </span>
                                </td>
                                {elects && <td class="number">{count(voter.behind)}</td>}
                                <td>
                                    {elects && voter.state === "lost" && (
                                        <ActionButton
                                            action={{
                                                name: "remove-voter",
                                                verb: "Remove",
                                                title: `Remove ${voter.node} from the voters of ${name}`,
                                                body: { registry: name, node: voter.node },
                                            }}
                                        />
                                    )}
                                </td>
                            </tr>
                        ))}
                    </tbody>
                </table>
                <table hidden={!elects}>
                    <caption>Nodes that use it</caption>
                    <thead>
                        <tr>
                            <th scope="col">Node</th>
                            <th scope="col" class="number">
                                Lease left
                            </th>
                        </tr>
                    </thead>
                    <tbody>
                        {sessions.map((session) => (
                            <tr key={session.node}>
                                <th scope="row" title={session.node}>
                                    {short(session.node)}
                                </th>
                                <td class="number">
                                    {session.leaseMillis === undefined ? "–" : `${(session.leaseMillis / 1000).toFixed(1)} s`}
                                </td>
                            </tr>
                        ))}
                    </tbody>
                </table>
            </div>
        </section>
    );
}
