// The view and its filters are in the address, so that a link or the back button brings them back.

import { useEffect, useState } from "preact/hooks";

export interface Route {
    view: string;
    params: URLSearchParams;
}

const lastOfView = new Map<string, string>();

function current(): Route {
    const [view = "", query] = location.hash.replace(/^#\/?/, "").split("?");
    lastOfView.set(view, location.hash);
    return { view, params: new URLSearchParams(query) };
}

export function useRoute(): Route {
    const [route, setRoute] = useState(current);
    useEffect(() => {
        const change = () => setRoute(current());
        addEventListener("hashchange", change);
        return () => removeEventListener("hashchange", change);
    }, []);
    return route;
}

/** A view as it was left. */
export function back(view: string): string {
    return lastOfView.get(view) ?? `#/${view}`;
}

export function link(view: string, params: Record<string, string> = {}): string {
    const query = new URLSearchParams(params).toString();
    return `#/${view}${query && `?${query}`}`;
}

/** Changes filters of the open view without a step for the back button. An empty value removes one. */
export function setParams(changes: Record<string, string | undefined>) {
    const { view, params } = current();
    for (const [name, value] of Object.entries(changes)) {
        if (value) params.set(name, value);
        else params.delete(name);
    }
    history.replaceState(null, "", link(view, Object.fromEntries(params)));
    dispatchEvent(new HashChangeEvent("hashchange"));
}
