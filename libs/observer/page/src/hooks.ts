import { useEffect, useReducer, useState } from "preact/hooks";
import { get } from "@shared/request";
import { model } from "./model";

/** Draws the component again whenever the stream tells something new. */
export function useModel() {
    const [, draw] = useReducer((count: number) => count + 1, 0);
    useEffect(() => model.listen(() => draw(undefined)), []);
    return model;
}

export interface Answer<T> {
    value?: T;
    problem?: string;
}

/** Asks the server for a path, and again every few seconds while the page is visible. No path asks for nothing. */
export function useGet<T>(path: string | undefined, everyMillis = 2_000): Answer<T> {
    const [answer, setAnswer] = useState<Answer<T> & { path?: string }>({});
    useEffect(() => {
        if (path === undefined) return;
        let timer: ReturnType<typeof setTimeout>;
        let ended = false;
        const ask = async () => {
            if (!document.hidden) {
                const next: Answer<T> = await get<T>(path).then(
                    (value) => ({ value }),
                    (error: Error) => ({ problem: error.message }),
                );
                if (ended) return;
                setAnswer({ ...next, path });
            }
            timer = setTimeout(ask, everyMillis);
        };
        void ask();
        return () => {
            ended = true;
            clearTimeout(timer);
        };
    }, [path, everyMillis]);
    return answer.path === path ? answer : {};
}
