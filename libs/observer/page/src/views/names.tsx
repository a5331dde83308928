// Names of the registries, and process groups.

import { useState } from "preact/hooks";
import { useSettled } from "@shared/hooks";
import { type Route } from "@shared/route";
import { useGet } from "../hooks";
import { List } from "../parts/list";
import { usePages } from "../parts/paged";
import { ProcessLink } from "../parts/process-link";
import { Search } from "../parts/search";
import { many, short } from "../text";
import type { GlobalName, Group } from "../types";

const COLUMNS = [{ title: "Name" }, { title: "Registry" }, { title: "Node" }, { title: "Process" }, { title: "Token" }];

export function NamesView({ params }: Route) {
    const [search, setSearch] = useState(params.get("search") ?? "");
    const asked = useSettled(search);
    const path = asked ? `api/names?${new URLSearchParams({ search: asked })}` : "api/names";
    const { total, rows, problem, show } = usePages<GlobalName>(path, "names");
    return (
        <div class="split names">
            <div class="main">
                <Search what="Search for a name" value={search} onChange={setSearch} />
                <p class="found" role="status">
                    {total !== undefined && many(total, "name")}
                </p>
                <List
                    label="Names"
                    kind="names"
                    columns={COLUMNS}
                    count={total ?? 0}
                    row={(index) => cells(rows.get(index))}
                    onShow={show}
                    empty={problem ?? (total === undefined ? "Asking the node…" : asked ? "No name matches." : "No name is registered.")}
                />
            </div>
            <Groups />
        </div>
    );
}

function cells(name: GlobalName | undefined) {
    if (!name) return ["…"];
    return [name.key, name.registry, name.node && short(name.node), name.pid && name.node && <ProcessLink node={name.node} pid={name.pid} />, name.token];
}

function Groups() {
    const { value, problem } = useGet<{ groups: Group[] }>("api/groups", 3_000);
    return (
        <section class="card groups">
            <h2>Groups</h2>
            {problem && <p class="problem">{problem}</p>}
            {value?.groups.length === 0 && <p class="quiet">No process is in a group.</p>}
            {value?.groups.map((group) => (
                <details key={group.name}>
                    <summary>
                        {group.name} <span class="quiet">{many(group.members.length, "member")}</span>
                    </summary>
                    <ul class="plain">
                        {group.members.map((member) => (
                            <li key={member.pid}>
                                <ProcessLink node={member.node} pid={member.pid} />
                            </li>
                        ))}
                    </ul>
                </details>
            ))}
        </section>
    );
}
