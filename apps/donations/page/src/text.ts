export function counted(count: number, one: string): string {
    return `${count.toLocaleString()} ${one}${count === 1 ? "" : "s"}`;
}

export function capitalized(text: string): string {
    return text.charAt(0).toUpperCase() + text.slice(1);
}

/** The API's messages start in lower case and have no full stop. */
export function sentence(text: string): string {
    return capitalized(text) + (/[.?!]$/.test(text) ? "" : ".");
}

/** A path with those parameters that have a value. */
export function withQuery(path: string, parameters: Record<string, string | string[] | undefined>): string {
    const pairs = Object.entries(parameters).flatMap(([name, values]) => [values ?? []].flat().map((value) => `${name}=${encodeURIComponent(value)}`));
    return pairs.length === 0 ? path : `${path}${path.includes("?") ? "&" : "?"}${pairs.join("&")}`;
}
