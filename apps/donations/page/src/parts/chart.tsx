// Net amounts as bars, stacked by region. Floating point only places them; each label of a bar is exact.

import { useSize } from "@shared/hooks";
import { money, sum } from "../money";
import { periodName, periodsBetween } from "../time";
import type { Total } from "../types";
import { Name } from "./table";

const HEIGHT = 240;
const MARGIN = { top: 10, bottom: 26, left: 64 };
const BAR_WIDTH_MAX = 64;
const LABEL_WIDTH = 68;
const SERIES_MAX = 6;

interface Props {
    title: string;
    currency: string;
    /** Sorted by period; not empty. */
    totals: Total[];
    /** The largest first. */
    regions: string[];
}

export function Chart({ title, currency, totals, regions }: Props) {
    const { ref, width } = useSize<HTMLDivElement>();
    const own = regions.length > SERIES_MAX ? regions.slice(0, SERIES_MAX - 1) : regions;
    const names = own.length < regions.length ? [...own, "All other regions"] : own;
    const seriesOf = ({ region }: Total) => (own.includes(region) ? own.indexOf(region) : own.length);
    const byPeriod = Map.groupBy(totals, (total) => total.period!);
    const bars = periodsBetween(totals[0]!.period!, totals.at(-1)!.period!).map((period) => ({ period, parts: stack(byPeriod.get(period) ?? [], seriesOf) }));

    const parts = bars.flatMap((bar) => bar.parts);
    const ticks = ticksBetween(Math.min(0, ...parts.map((part) => part.low)), Math.max(0, ...parts.map((part) => part.high)));
    const y = (value: number) => MARGIN.top + ((ticks.at(-1)! - value) / (ticks.at(-1)! - ticks[0]!)) * (HEIGHT - MARGIN.top - MARGIN.bottom);
    const slot = Math.max(1, width - MARGIN.left) / bars.length;
    const barWidth = Math.min(BAR_WIDTH_MAX, slot * 0.72);
    const labelEvery = Math.ceil(LABEL_WIDTH / slot);
    const axis = new Intl.NumberFormat(undefined, { style: "currency", currency, notation: "compact", maximumSignificantDigits: 3 });

    return (
        <figure class="chart">
            <div ref={ref}>
                <svg width="100%" height={HEIGHT} role="img" aria-label={`${title}, as a bar chart. The table below has the figures.`}>
                    {ticks.map((tick) => (
                        <>
                            <line class={tick === 0 ? "zero" : undefined} x1={MARGIN.left} x2="100%" y1={y(tick)} y2={y(tick)} />
                            <text x={MARGIN.left - 8} y={y(tick) + 4} text-anchor="end">
                                {axis.format(tick)}
                            </text>
                        </>
                    ))}
                    {bars.map(({ period, parts }, index) => {
                        const middle = MARGIN.left + (index + 0.5) * slot;
                        return (
                            <g key={period}>
                                {parts.map(({ series, net, low, high }) => (
                                    <rect class={`series-${series}`} x={middle - barWidth / 2} width={barWidth} y={y(high)} height={y(low) - y(high)}>
                                        <title>{`${periodName(period)}: ${money(net, currency)}, ${names[series]}`}</title>
                                    </rect>
                                ))}
                                {index % labelEvery === 0 && middle + LABEL_WIDTH / 3 < width && (
                                    <text x={middle} y={HEIGHT - 6} text-anchor="middle">
                                        {periodName(period, "short")}
                                    </text>
                                )}
                            </g>
                        );
                    })}
                </svg>
            </div>
            <ul class="legend" aria-label="Regions in the chart">
                {names.map((name, series) => (
                    <li class={`series-${series}`}>
                        <Name>{name}</Name>
                    </li>
                ))}
            </ul>
        </figure>
    );
}

/** Gains stack up from zero, and losses down. */
function stack(totals: Total[], seriesOf: (total: Total) => number) {
    let top = 0;
    let bottom = 0;
    return [...Map.groupBy(totals, seriesOf)]
        .sort(([one], [other]) => one - other)
        .map(([series, rows]) => {
            const net = sum(rows.map((row) => row.net));
            const size = Number(net);
            return size < 0 ? { series, net, high: bottom, low: (bottom += size) } : { series, net, low: top, high: (top += size) };
        });
}

/** About five round values that enclose the range. */
function ticksBetween(low: number, high: number): number[] {
    if (low === high) return [0, 1];
    const rough = (high - low) / 5;
    const power = 10 ** Math.floor(Math.log10(rough));
    const step = [1, 2, 5, 10].map((factor) => factor * power).find((each) => each >= rough)!;
    const first = Math.floor(low / step);
    return Array.from({ length: Math.ceil(high / step) - first + 1 }, (_, index) => (first + index) * step);
}
