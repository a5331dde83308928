// The traffic and load of each node over time.

import { model } from "../model";
import { bytes, count, percent, short } from "../text";
import type { Load } from "../types";
import { Chart } from "./chart";

const rounded = (value: number) => count(Math.round(value));

const millis = (value: number) => (value >= 1000 ? `${(value / 1000).toFixed(1)} s` : `${count(Number(value.toPrecision(2)))} ms`);

interface Kind {
    title: string;
    key: keyof Load;
    /** The chart is shown if a node has this value. */
    needs?: keyof Load;
    format: (value: number) => string;
    max?: number;
    whole?: boolean;
}

const CHARTS: Kind[] = [
    { title: "Requests a second", key: "requests", needs: "requests", format: rounded, whole: true },
    { title: "Failed requests a second (5xx)", key: "requestErrors", needs: "requests", format: rounded, whole: true },
    { title: "Mean time of a request", key: "requestsMillis", needs: "requests", format: millis },
    { title: "Commits a second", key: "commits", needs: "commits", format: rounded, whole: true },
    { title: "Mean time of a commit", key: "commitsMillis", needs: "commits", format: millis },
    { title: "Writes that wait for the database", key: "storeQueue", needs: "commits", format: rounded, whole: true },
    { title: "Calls a second", key: "calls", needs: "calls", format: rounded, whole: true },
    { title: "Failed calls a second", key: "callErrors", needs: "calls", format: rounded, whole: true },
    { title: "Mean time of a call", key: "callsMillis", needs: "calls", format: millis },
    { title: "Receivers with late timers", key: "lateTimers", needs: "lateTimers", format: rounded, whole: true },
    { title: "Dead timers", key: "deadTimers", needs: "deadTimers", format: rounded, whole: true },
    { title: "Processor", key: "cpu", format: percent, max: 1 },
    { title: "Heap", key: "heap", format: bytes },
    { title: "Processes", key: "processes", format: rounded, whole: true },
    { title: "Messages a second to other nodes", key: "messages", format: rounded, whole: true },
];

export function Charts() {
    const { history } = model;
    const nodes = [...new Set(history.flatMap((sample) => [...sample.nodes.keys()]))].sort();
    const times = history.map((sample) => sample.time);
    const values = (name: string, key: keyof Load) => history.map(({ nodes: loads }) => loads.get(name)?.[key] ?? null);
    const known = (key: keyof Load) => history.some((sample) => [...sample.nodes.values()].some((load) => key in load));
    return (
        <section class="card">
            <h2>Traffic and load</h2>
            <ul class="legend" aria-hidden="true">
                {nodes.map((name, index) => (
                    <li key={name} class={`series-${index % 8}`}>
                        {short(name)}
                    </li>
                ))}
            </ul>
            <div class="charts">
                {CHARTS.filter(({ needs }) => !needs || known(needs)).map(({ title, key, needs: _, ...rest }) => (
                    <Chart key={title} {...{ title, times, nodes, ...rest }} values={nodes.map((name) => values(name, key))} />
                ))}
            </div>
        </section>
    );
}
