// Notifies the views when the ledger has changed. The events hold no data: each view loads its own again.

import { useEffect, useState } from "preact/hooks";
import { follow } from "@shared/live";

const listeners = new Set<() => void>();

/** Returns the function that unsubscribes. */
export function onChange(listener: () => void): () => void {
    listeners.add(listener);
    return () => void listeners.delete(listener);
}

/** Follows the stream, and shows whether the page is live. A hidden tab closes it: a browser has 6 connections to a host. */
export function LiveStatus() {
    const [problem, setProblem] = useState<string | null>();
    useEffect(() => {
        let stop = new AbortController();
        const restart = () => {
            stop.abort();
            stop = new AbortController();
            if (document.hidden) return;
            const message = () => listeners.forEach((listener) => listener());
            void follow("changes", { opened: () => setProblem(null), message, failed: setProblem }, stop.signal);
        };
        restart();
        document.addEventListener("visibilitychange", restart);
        return () => {
            document.removeEventListener("visibilitychange", restart);
            stop.abort();
        };
    }, []);
    if (problem === undefined) return null;
    return (
        <p class={problem === null ? "live quiet" : "live lost"} title={problem === null ? "Changes appear by themselves" : `Changes do not appear now: ${problem}`}>
            {problem === null ? "Live" : "Reconnecting…"}
        </p>
    );
}
