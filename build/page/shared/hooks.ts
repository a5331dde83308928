import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";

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
