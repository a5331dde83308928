// The processes of one node, as a list or as the tree of its supervisors.

import { useState } from "preact/hooks";
import { useSettled } from "@shared/hooks";
import { type Route, setParams } from "@shared/route";
import { useGet, useModel } from "../hooks";
import { model } from "../model";
import { List } from "../parts/list";
import { usePages } from "../parts/paged";
import { ProcessDetails } from "../parts/process";
import { Tree } from "../parts/tree";
import { Search } from "../parts/search";
import { count, many, short } from "../text";
import type { Process, ProcessTree } from "../types";

const COLUMNS = [
    { title: "Process", sort: "name" },
    { title: "Type", sort: "type" },
    { title: "Mailbox", sort: "mailbox" },
    { title: "Restarts", sort: "restarts" },
];

/** The order is the server's. */
const LARGEST_FIRST = ["mailbox", "restarts"];

export function ProcessesView({ params }: Route) {
    useModel();
    const [search, setSearch] = useState(params.get("search") ?? "");
    const up = model.up().map((node) => node.name);
    const node = params.get("node") ?? model.session?.node ?? up[0];
    if (!node) return <p class="quiet">Waiting for the first answer…</p>;
    const pid = params.get("pid");
    const tree = params.get("as") === "tree";
    return (
        <div class={`split ${pid ? "open" : ""}`}>
            <div class="main">
                <div class="filters">
                    <label class="field">
                        Node
                        <select value={node} onChange={(event) => setParams({ node: event.currentTarget.value, pid: "" })}>
                            {[...new Set([...up, node])].sort().map((each) => (
                                <option key={each}>{each}</option>
                            ))}
                        </select>
                    </label>
                    <div class="switch" role="group" aria-label="Show as">
                        <button type="button" aria-pressed={!tree} onClick={() => setParams({ as: "" })}>
                            List
                        </button>
                        <button type="button" aria-pressed={tree} onClick={() => setParams({ as: "tree" })}>
                            Tree
                        </button>
                    </div>
                    {!tree && <Search what="Search for a process" value={search} onChange={setSearch} />}
                </div>
                {tree ? <SupervisionTree node={node} pid={pid} /> : <ProcessList {...{ node, pid, search }} sort={params.get("sort")} />}
            </div>
            {pid && <ProcessDetails key={pid} node={node} pid={pid} />}
        </div>
    );
}

interface ListProps {
    node: string;
    pid: string | null;
    search: string;
    sort: string | null;
}

function ProcessList({ node, pid, search, sort }: ListProps) {
    const by = sort ?? "mailbox";
    const asked = useSettled(search);
    const query = new URLSearchParams({ sort: by, ...(asked && { search: asked }) });
    const { total, rows, problem, show } = usePages<Process>(`api/nodes/${encodeURIComponent(node)}/processes?${query}`, "processes");
    return (
        <>
            <p class="found" role="status">
                {total !== undefined && many(total, "process", "processes")}
            </p>
            <List
                label={`Processes of ${node}`}
                kind="processes"
                columns={COLUMNS}
                count={total ?? 0}
                row={(index) => cells(rows.get(index))}
                sorted={{ by, down: LARGEST_FIRST.includes(by) }}
                onSort={(next) => setParams({ sort: next })}
                selected={(index) => pid !== null && rows.get(index)?.pid === pid}
                onSelect={(index) => setParams({ pid: rows.get(index)?.pid })}
                onShow={show}
                empty={problem ?? (total === undefined ? "Asking the node…" : "No process matches.")}
            />
        </>
    );
}

function cells(process: Process | undefined) {
    if (!process) return ["…"];
    return [
        process.name || process.pid,
        process.type,
        <span class={process.mailbox ? "busy" : "quiet"}>
            {count(process.mailbox)}
            <span class="unit"> waiting</span>
        </span>,
        <span class={process.restarts ? "busy" : "quiet"}>
            {count(process.restarts)}
            <span class="unit"> restarts</span>
        </span>,
    ];
}

function SupervisionTree({ node, pid }: { node: string; pid: string | null }) {
    const { value, problem } = useGet<ProcessTree>(`api/nodes/${encodeURIComponent(node)}/tree`, 5_000);
    if (problem) return <p class="problem">{problem}</p>;
    if (!value) return <p class="quiet">Asking the node…</p>;
    return <Tree key={node} root={value} label={`Supervision tree of ${short(node)}`} selected={pid} onSelect={(to) => setParams({ pid: to })} />;
}
