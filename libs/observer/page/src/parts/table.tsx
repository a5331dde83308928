import type { ComponentChildren } from "preact";

interface Props {
    columns: string[];
    /** Whether all columns but the first have numbers. */
    numbers?: boolean;
    /** A cell for each column. */
    rows: ComponentChildren[][];
}

/** Each cell knows the title of its column, so that a style sheet can stack the rows on a phone. */
export function Table({ columns, numbers, rows }: Props) {
    const align = numbers ? "number" : undefined;
    return (
        <table>
            <thead>
                <tr>
                    {columns.map((title, index) => (
                        <th key={title} scope="col" class={index > 0 ? align : undefined}>
                            {title}
                        </th>
                    ))}
                </tr>
            </thead>
            <tbody>
                {rows.map(([head, ...cells], row) => (
                    <tr key={row}>
                        <th scope="row">{head}</th>
                        {cells.map((cell, index) => (
                            <td key={index} class={align} data-title={columns[index + 1]}>
                                {cell}
                            </td>
                        ))}
                    </tr>
                ))}
            </tbody>
        </table>
    );
}
