// A tree of supervisors and their processes, of which only the open branches are drawn.

import { useMemo, useState } from "preact/hooks";
import { count } from "../text";
import type { ProcessTree } from "../types";
import { List } from "./list";

const OPEN_MAX = 50;

interface Line {
    process: ProcessTree;
    depth: number;
    open?: boolean;
    /** Processes that the server left out at the end of this branch. */
    more?: number;
}

interface Props {
    root: ProcessTree;
    label: string;
    selected: string | null;
    onSelect: (pid: string) => void;
}

const COLUMNS = [{ title: "Process" }, { title: "Type" }, { title: "Mailbox" }, { title: "Restarts" }];

export function Tree({ root, label, selected, onSelect }: Props) {
    const [toggled, setToggled] = useState<ReadonlySet<string>>(new Set());
    const lines = useMemo(() => linesOf(root, toggled), [root, toggled]);
    const toggle = (pid: string) => {
        const next = new Set(toggled);
        if (!next.delete(pid)) next.add(pid);
        setToggled(next);
    };
    return (
        <List
            label={label}
            kind="tree"
            columns={COLUMNS}
            count={lines.length}
            row={(index) => cells(lines[index]!, toggle)}
            branch={(index) => {
                const { process, depth, open } = lines[index]!;
                return { level: depth + 1, open, toggle: () => toggle(keyOf(process)) };
            }}
            selected={(index) => selected !== null && lines[index]!.more === undefined && lines[index]!.process.pid === selected}
            onSelect={(index) => {
                const { process, more } = lines[index]!;
                if (more === undefined && process.pid) onSelect(process.pid);
            }}
            empty="Nothing runs here."
        />
    );
}

/** Only the root has no pid. */
function keyOf(process: ProcessTree): string {
    return process.pid ?? "root";
}

function linesOf(root: ProcessTree, toggled: ReadonlySet<string>): Line[] {
    const lines: Line[] = [];
    const add = (process: ProcessTree, depth: number) => {
        const below = process.children ?? [];
        if (below.length === 0 && !process.more) {
            lines.push({ process, depth });
            return;
        }
        // Long branches begin closed.
        const open = below.length <= OPEN_MAX !== toggled.has(keyOf(process));
        lines.push({ process, depth, open });
        if (!open) return;
        for (const each of below) add(each, depth + 1);
        if (process.more) lines.push({ process, depth: depth + 1, more: process.more });
    };
    add(root, 0);
    return lines;
}

function cells({ process, depth, open, more }: Line, toggle: (pid: string) => void) {
    const indent = { paddingInlineStart: `${depth * 1.25}rem` };
    if (more) return [<span style={indent} class="quiet">{`${count(more)} more are in the list`}</span>];
    const below = process.children?.length ?? 0;
    const name = process.name || process.pid || process.type;
    const first = (
        <span style={indent} class="branch">
            {open === undefined ? (
                <span class="leaf" />
            ) : (
                <button
                    type="button"
                    class="twig"
                    tabIndex={-1}
                    aria-label={`${open ? "Hide" : "Show"} ${count(below)} below ${name}`}
                    onClick={(event) => {
                        event.stopPropagation();
                        toggle(keyOf(process));
                    }}
                >
                    {open ? "▾" : "▸"}
                </button>
            )}
            <span>{name}</span>
            {open !== undefined && <span class="quiet"> {count(below)}</span>}
        </span>
    );
    if (!process.pid) return [first];
    return [
        first,
        process.strategy ? `${process.type ?? "Supervisor"}, ${process.strategy.toLowerCase().replaceAll("_", " ")}` : process.type,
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
