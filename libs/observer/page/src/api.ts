// Requests to the server, with the token of whoever looks at the page.

const KEY = "pando.token";
const DEADLINE_MILLIS = 15_000;

/** Asks the user for a token. Gets whether one was refused before. */
type Ask = (refused: boolean) => Promise<string>;

let askForToken: Ask = () => Promise.reject(new Error("nobody can be asked for a token"));
let answer: Promise<string> | undefined;

/** Says who asks the user for a token when the server wants one. */
export function tokensFrom(ask: Ask) {
    askForToken = ask;
}

/**
 * Sends a request, again with a token if the server wants one. The user may take as long as it needs to find that.
 *
 * @param read gets the answer, and has until the deadline as well
 */
export async function request<T>(path: string, init: RequestInit, read: (response: Response) => Promise<T>): Promise<T> {
    for (;;) {
        const token = sessionStorage.getItem(KEY);
        const headers = new Headers(init.headers);
        if (token) headers.set("Authorization", `Bearer ${token}`);
        const late = new AbortController();
        const signal = init.signal ? AbortSignal.any([init.signal, late.signal]) : late.signal;
        const timer = setTimeout(() => late.abort(new Error("the server does not answer")), DEADLINE_MILLIS);
        try {
            const response = await fetch(path, { ...init, headers, signal, cache: "no-store" });
            if (response.ok) return await read(response);
            if (response.status !== 401) throw new Error(await problemOf(response));
        } catch (error) {
            throw error instanceof TypeError ? new Error("the server cannot be reached") : error;
        } finally {
            clearTimeout(timer);
        }
        // Several requests fail at once: the user is asked only once, and a token that came meanwhile is tried first.
        if (token !== sessionStorage.getItem(KEY)) continue;
        answer ??= askForToken(token !== null).finally(() => (answer = undefined));
        sessionStorage.setItem(KEY, await answer);
    }
}

export function get<T>(path: string): Promise<T> {
    return request(path, {}, (response) => response.json() as Promise<T>);
}

/** What an action does, or would do in a dry run. */
export interface Outcome {
    text: string;
    affected?: number;
}

export function act(action: string, body: object, dryRun: boolean): Promise<Outcome> {
    const init = { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) };
    return request(`api/actions/${action}${dryRun ? "?dry-run=true" : ""}`, init, (response) => response.json());
}

async function problemOf(response: Response): Promise<string> {
    const text = await response.text();
    try {
        return JSON.parse(text).error ?? text;
    } catch {
        return text || `the server answered ${response.status}`;
    }
}
