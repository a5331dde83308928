// One process: its state, and who is linked to it.

import type { ComponentChildren } from "preact";
import { setParams } from "@shared/route";
import { type Answer, useGet } from "../hooks";
import { count, time } from "../text";
import type { ProcessDetails as KnownProcess } from "../types";
import { ActionButton } from "./action";
import { Panel } from "./panel";

export function ProcessDetails({ node, pid }: { node: string; pid: string }) {
    const { value, problem }: Answer<KnownProcess> = useGet(`api/nodes/${encodeURIComponent(node)}/processes/${encodeURIComponent(pid)}`);
    const name = value?.name || pid;
    return (
        <Panel title={name} onClose={() => setParams({ pid: "" })}>
            {problem && <p class="problem">{problem}</p>}
            {!value && !problem && <p class="quiet">Asking the process…</p>}
            {value && (
                <>
                    <dl class="facts rows">
                        <Fact name="Process">{value.pid}</Fact>
                        <Fact name="Type">{value.type}</Fact>
                        <Fact name="Status">{value.status}</Fact>
                        <Fact name="Mailbox">{count(value.mailbox)}</Fact>
                        <Fact name="Restarts">{count(value.restarts)}</Fact>
                        <Fact name="Started">{value.since && time(value.since)}</Fact>
                    </dl>
                    <h3>State</h3>
                    <pre tabIndex={0} aria-label="State">
                        {value.state ?? "It told none."}
                    </pre>
                    <Pids title="Links" pids={value.links} />
                    <Pids title="Monitors" pids={value.monitors} />
                    <div class="buttons">
                        <ActionButton action={{ name: "stop", verb: "Stop", title: `Stop ${name}`, body: { pid } }} />
                    </div>
                </>
            )}
        </Panel>
    );
}

export function Fact({ name, children }: { name: string; children?: ComponentChildren }) {
    if (!children) return null;
    return (
        <div>
            <dt>{name}</dt>
            <dd>{children}</dd>
        </div>
    );
}

function Pids({ title, pids = [] }: { title: string; pids?: string[] }) {
    if (pids.length === 0) return null;
    return (
        <>
            <h3>{title}</h3>
            <ul class="plain">
                {pids.map((each) => (
                    <li key={each}>{each}</li>
                ))}
            </ul>
        </>
    );
}
