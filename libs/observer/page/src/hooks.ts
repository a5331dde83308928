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
                const next = await answerOf<T>(path);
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

/** Asks the server for a path once, and again only at `reload`. */
export function useGetOnce<T>(path: string): Answer<T> & { busy: boolean; reload: () => void } {
    const [round, next] = useReducer((count: number) => count + 1, 0);
    const [answer, setAnswer] = useState<Answer<T> & { round?: number }>({});
    useEffect(() => {
        let ended = false;
        void answerOf<T>(path).then((found) => !ended && setAnswer({ ...found, round }));
        return () => {
            ended = true;
        };
    }, [path, round]);
    return { ...answer, busy: answer.round !== round, reload: () => next(undefined) };
}

function answerOf<T>(path: string): Promise<Answer<T>> {
    return get<T>(path).then(
        (value) => ({ value }),
        (error: Error) => ({ problem: error.message }),
    );
}
