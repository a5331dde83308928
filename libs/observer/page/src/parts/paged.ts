// Pages of a long table that the server keeps: only those are asked for whose rows are visible.

import { useEffect, useRef, useState } from "preact/hooks";
import { get } from "@shared/request";

const PAGE = 200;
const REFRESH_MILLIS = 3_000;

interface Pages<T> {
    total?: number;
    rows: Map<number, T>;
    problem?: string;
}

/**
 * @param path without `offset` and `limit`; no path asks for nothing
 * @param field of the answer that has the rows
 */
export function usePages<T>(path: string | undefined, field: string) {
    const [pages, setPages] = useState<Pages<T> & { path?: string }>({ rows: new Map() });
    const visible = useRef({ first: 0, last: 0 });
    const ask = useRef(() => {});

    useEffect(() => {
        if (path === undefined) return;
        let ended = false;
        let timer: ReturnType<typeof setTimeout>;
        let rows = new Map<number, T>();
        const load = async () => {
            clearTimeout(timer);
            const from = Math.floor(visible.current.first / PAGE) * PAGE;
            try {
                for (let offset = from; offset === from || offset < visible.current.last; offset += PAGE) {
                    const separator = path.includes("?") ? "&" : "?";
                    const answer = await get<Record<string, unknown>>(`${path}${separator}offset=${offset}&limit=${PAGE}`);
                    if (ended) return;
                    rows = new Map(rows);
                    (answer[field] as T[]).forEach((row, index) => rows.set(offset + index, row));
                    setPages({ path, total: answer.total as number, rows });
                    if (offset + PAGE >= (answer.total as number)) break;
                }
            } catch (error) {
                if (ended) return;
                setPages({ path, rows: new Map(), problem: (error as Error).message });
            }
            clearTimeout(timer);
            timer = setTimeout(load, REFRESH_MILLIS);
        };
        ask.current = () => void load();
        void load();
        return () => {
            ended = true;
            clearTimeout(timer);
        };
    }, [path, field]);

    const show = (first: number, last: number) => {
        visible.current = { first, last };
        if (pages.path === path && !(pages.rows.has(first) && pages.rows.has(Math.min(last, pages.total ?? 0) - 1))) ask.current();
    };
    return { ...(pages.path === path ? pages : { rows: new Map<number, T>() }), show };
}
