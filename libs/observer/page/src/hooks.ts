import { useEffect, useLayoutEffect, useReducer, useRef, useState } from "preact/hooks";
import { get } from "./api";
import { model } from "./model";

/** Draws the component again whenever the stream tells something new. */
export function useModel() {
    const [, draw] = useReducer((count: number) => count + 1, 0);
    useEffect(() => model.listen(() => draw(undefined)), []);
    return model;
}

/** Whether a media query holds. */
export function useMedia(query: string): boolean {
    const [holds, setHolds] = useState(() => matchMedia(query).matches);
    useEffect(() => {
        const media = matchMedia(query);
        const change = () => setHolds(media.matches);
        media.addEventListener("change", change);
        return () => media.removeEventListener("change", change);
    }, [query]);
    return holds;
}

/** The value once it has not changed for a moment, so that not each key asks the server. */
export function useSettled<T>(value: T): T {
    const [settled, setSettled] = useState(value);
    useEffect(() => {
        const timer = setTimeout(() => setSettled(value), 150);
        return () => clearTimeout(timer);
    }, [value]);
    return settled;
}

export const PHONE = "(max-width: 44rem)";

/** The size of an element, which gets the returned ref. */
export function useSize<T extends HTMLElement>() {
    const ref = useRef<T>(null);
    const [size, setSize] = useState({ width: 0, height: 0 });
    useLayoutEffect(() => {
        const element = ref.current!;
        const measure = () => setSize({ width: element.clientWidth, height: element.clientHeight });
        const observer = new ResizeObserver(measure);
        observer.observe(element);
        measure();
        return () => observer.disconnect();
    }, []);
    return { ref, ...size };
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
