// What has happened, the newest first.

import { useState } from "preact/hooks";
import { type Route, setParams } from "@shared/route";
import { useModel } from "../hooks";
import { isRoutine, model } from "../model";
import { Lanes } from "../parts/lanes";
import { Search } from "../parts/search";
import { capital, count, many, short, time } from "../text";
import type { ClusterEvent } from "../types";

const STEP = 200;

const MINUTE = 60_000;
const SPANS = [
    { text: "10 min", millis: 10 * MINUTE },
    { text: "1 hour", millis: 60 * MINUTE },
    { text: "1 day", millis: 24 * 60 * MINUTE },
];

const KINDS: Record<string, string> = {
    "node-up": "Node up",
    "node-down": "Node down",
    "process-crashed": "Crash",
    refused: "Refused",
    discovery: "Discovery",
    action: "Action",
    "below-expected": "Too few nodes",
    problem: "Problem",
    resolved: "Resolved",
};

function kindTitle(kind: string): string {
    return KINDS[kind] ?? kind.replace(/^child-/, `${capital(model.noun.one)} `);
}

export function TimelineView({ params }: Route) {
    const { events } = useModel();
    const [length, setLength] = useState(STEP);
    const [search, setSearch] = useState(params.get("search") ?? "");
    const kind = params.get("kind") ?? "";
    const node = params.get("node") ?? "";
    const text = search.toLowerCase();
    const span = SPANS.find((each) => each.text === params.get("span")) ?? SPANS[1]!;
    const found = events.filter(
        (event) =>
            (kind ? event.kind === kind : text || !isRoutine(event)) &&
            (!node || event.node === node || event.subject === node) &&
            (!text || `${event.text} ${event.subject} ${event.child ?? ""} ${event.node}`.toLowerCase().includes(text)),
    );
    const kinds = [...new Set(events.map((event) => event.kind))].sort();
    const nodes = [...new Set(events.flatMap((event) => event.node ?? []))].sort();
    return (
        <>
            <div class="filters">
                <Search what="Search the events" value={search} onChange={setSearch} />
                <Choice name="kind" label="Kind" value={kind} options={kinds} all={`All but starts and ends of ${model.noun.many}`} text={kindTitle} />
                <Choice name="node" label="Node" value={node} options={nodes} text={short} />
                <div class="switch" role="group" aria-label="Time that is drawn">
                    {SPANS.map((each) => (
                        <button key={each.text} type="button" aria-pressed={each === span} onClick={() => setParams({ span: each.text })}>
                            {each.text}
                        </button>
                    ))}
                </div>
            </div>
            <Lanes events={found} longestMillis={span.millis} />
            <p class="found" role="status">
                {found.length === events.length ? many(events.length, "event") : `${count(found.length)} of ${many(events.length, "event")}`}
            </p>
            <ol class="timeline card" reversed>
                {found
                    .slice(-length)
                    .reverse()
                    .map((event) => (
                        <Entry key={event.id} event={event} />
                    ))}
            </ol>
            {found.length > length && (
                <button type="button" onClick={() => setLength(length + STEP)}>
                    Show older events
                </button>
            )}
        </>
    );
}

function Entry({ event }: { event: ClusterEvent }) {
    return (
        <li class={`kind-${event.kind}`}>
            <time dateTime={event.time}>{time(event.time)}</time>
            <span class="kind">{kindTitle(event.kind)}</span>
            <span class="text">
                {event.count !== undefined && event.count > 1 && <strong>{count(event.count)} × </strong>}
                {["problem", "resolved", "process-crashed"].includes(event.kind) && <strong>{event.subject}: </strong>}
                {event.child !== undefined && (
                    <strong>
                        {event.subject}
                        {(event.count ?? 1) > 1 && ", such as"} '{event.child}':{" "}
                    </strong>
                )}
                {event.text}
            </span>
            <span class="quiet node" title={event.node}>
                {event.node && short(event.node)}
            </span>
        </li>
    );
}

interface ChoiceProps {
    name: string;
    label: string;
    value: string;
    options: string[];
    all?: string;
    text: (option: string) => string;
}

function Choice({ name, label, value, options, all = "All", text }: ChoiceProps) {
    return (
        <label class="field">
            {label}
            <select value={value} onChange={(event) => setParams({ [name]: event.currentTarget.value })}>
                <option value="">{all}</option>
                {options.map((each) => (
                    <option key={each} value={each}>
                        {text(each)}
                    </option>
                ))}
            </select>
        </label>
    );
}
