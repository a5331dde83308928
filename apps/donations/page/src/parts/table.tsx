import type { ComponentChildren } from "preact";
import { money } from "../money";
import type { Tally } from "../types";

export interface Column<T> {
    title: string;
    cell: (row: T) => ComponentChildren;
    kind?: "number" | "time" | "action";
}

interface Props<T> {
    label: string;
    /** The first one heads its row. */
    columns: Column<T>[];
    rows: T[];
    keyOf?: (row: T) => string | number;
    /** A last row that sums up the others. */
    total?: T;
    more?: () => void;
}

/** On a phone each row becomes a block, whose cells show their column's title. */
export function Table<T>({ label, columns, rows, keyOf, total, more }: Props<T>) {
    const cells = (row: T) =>
        columns.map(({ title, cell, kind }, index) =>
            index === 0 ? (
                <th scope="row">{cell(row)}</th>
            ) : (
                <td class={kind} data-title={title}>
                    {cell(row)}
                </td>
            ),
        );
    return (
        <div class="wide">
            <table aria-label={label}>
                <thead>
                    <tr>
                        {columns.map(({ title, kind }) => (
                            <th scope="col" class={kind}>
                                <span class={kind === "action" ? "unseen" : undefined}>{title}</span>
                            </th>
                        ))}
                    </tr>
                </thead>
                <tbody>
                    {rows.map((row, index) => (
                        <tr key={keyOf?.(row) ?? index}>{cells(row)}</tr>
                    ))}
                </tbody>
                {total && (
                    <tfoot>
                        <tr>{cells(total)}</tr>
                    </tfoot>
                )}
            </table>
            {more && (
                <button type="button" class="more" onClick={more}>
                    Show more
                </button>
            )}
        </div>
    );
}

/** Text from a donor or a file. Its writing direction does not affect its neighbours, and a long one is cut short. */
export function Name({ children }: { children: string }) {
    return (
        <bdi class="name" title={children}>
            {children}
        </bdi>
    );
}

/** One line for each currency. */
export function Sums({ of }: { of: Tally }) {
    return (
        <div>
            {Object.entries(of.sums).map(([currency, amount]) => (
                <span class="sum">{money(amount, currency)}</span>
            ))}
        </div>
    );
}
