// One value of each node over time.

import { useEffect, useRef } from "preact/hooks";
import uPlot from "uplot";
import { useMedia, useSize } from "@shared/hooks";
import { duration, short } from "../text";

const HEIGHT = 150;
/** In seconds. */
const SPAN_MIN = 60;

interface Props {
    title: string;
    /** In seconds. */
    times: number[];
    nodes: string[];
    /** For each node, a value for each time. */
    values: (number | null)[][];
    format: (value: number) => string;
    max?: number;
    /** Whether there is nothing between 1 and 2. */
    whole?: boolean;
}

const WHOLE_STEPS = [1, 2, 5].flatMap((digit) => Array.from({ length: 10 }, (_, power) => digit * 10 ** power)).sort((a, b) => a - b);

export function Chart({ title, times, nodes, values, format, max, whole }: Props) {
    const { ref, width } = useSize<HTMLDivElement>();
    const dark = useMedia("(prefers-color-scheme: dark)");
    const plot = useRef<uPlot>(undefined);
    const latest = nodes.map((node, index) => {
        const value = values[index]!.at(-1);
        return `${short(node)} ${value === null || value === undefined ? "unknown" : format(value)}`;
    });

    const span = duration(1000 * ((times.at(-1) ?? 0) - (times[0] ?? 0)));

    useEffect(() => {
        if (width === 0) return;
        const style = getComputedStyle(ref.current!);
        const colour = (name: string) => style.getPropertyValue(name);
        const axis = {
            stroke: colour("--quiet"),
            font: `11px ${style.fontFamily}`,
            grid: { stroke: colour("--line"), width: 1 },
            ticks: { show: false },
        };
        const options: uPlot.Options = {
            width,
            height: HEIGHT,
            legend: { show: false },
            cursor: { y: false, points: { size: 5 } },
            scales: { x: { range: (_, from, to) => [Math.min(from, to - SPAN_MIN), to] }, y: { range: (_, __, top) => [0, max ?? Math.max(whole ? 4 : 0, top * 1.15)] } },
            series: [{}, ...nodes.map((_, index) => ({ stroke: colour(`--series-${index % 8}`), width: 1.5, points: { show: false } }))],
            axes: [
                { ...axis, size: 24, space: 70, values: (_, ticks) => ticks.map(clock) },
                { ...axis, size: 58, space: 36, values: (_, ticks) => ticks.map(format), ...(whole && { incrs: WHOLE_STEPS }) },
            ],
        };
        plot.current = new uPlot(options, [times, ...values], ref.current!);
        return () => plot.current?.destroy();
    }, [width, dark, nodes.join()]);
    useEffect(() => plot.current?.setData([times, ...values]), [times[0], times.at(-1)]);

    return (
        <figure class="chart">
            <figcaption>{title}</figcaption>
            <div ref={ref} class="plot" role="img" aria-label={`${title} in the last ${span}; now ${latest.join(", ")}`} />
        </figure>
    );
}

function clock(seconds: number): string {
    return new Date(seconds * 1000).toLocaleTimeString("en-GB", { hour: "2-digit", minute: "2-digit", second: "2-digit" });
}
