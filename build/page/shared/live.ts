// Follows the stream of events. `EventSource` could not send a token.

import { request } from "./request";

/** The server writes at least every 10 seconds. */
const SILENCE_MILLIS = 25_000;
const PAUSE_MIN_MILLIS = 250;
const PAUSE_MAX_MILLIS = 5_000;

export interface Message {
    event: string;
    id?: string;
    data: string;
}

export interface Listener {
    opened(): void;
    message(message: Message): void;
    /** Not told when the server ends the stream in order, since that goes on at once. */
    failed(problem: string): void;
}

/** Reconnects whenever the stream ends, until `stop` is aborted. */
export async function follow(path: string, listener: Listener, stop = new AbortController().signal): Promise<void> {
    let pause = PAUSE_MIN_MILLIS;
    let last: string | undefined;
    while (!stop.aborted) {
        try {
            await read(path, last, stop, {
                ...listener,
                message(message) {
                    last = message.id ?? last;
                    pause = PAUSE_MIN_MILLIS;
                    listener.message(message);
                },
            });
        } catch (error) {
            if (stop.aborted) return;
            listener.failed(error instanceof TypeError ? "the connection broke" : (error as Error).message);
        }
        await new Promise((done) => setTimeout(done, pause));
        pause = Math.min(2 * pause, PAUSE_MAX_MILLIS);
    }
}

async function read(path: string, last: string | undefined, stop: AbortSignal, listener: Listener) {
    const silence = new AbortController();
    const timer = () => setTimeout(() => silence.abort(new Error("the server is silent")), SILENCE_MILLIS);
    const headers: HeadersInit = last === undefined ? {} : { "Last-Event-ID": last };
    const response = await request(path, { headers, signal: AbortSignal.any([silence.signal, stop]) }, async (opened) => opened);
    listener.opened();
    let deadline = timer();
    try {
        const parse = parser(listener.message);
        const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
        for (let part = await reader.read(); !part.done; part = await reader.read()) {
            clearTimeout(deadline);
            deadline = timer();
            parse(part.value);
        }
    } finally {
        clearTimeout(deadline);
    }
}

/** Takes a stream in parts, as https://html.spec.whatwg.org/multipage/server-sent-events.html describes it. */
function parser(emit: (message: Message) => void) {
    let rest = "";
    let message: Message = { event: "message", data: "" };
    return (text: string) => {
        const lines = (rest + text).split(/\r?\n/);
        rest = lines.pop()!;
        for (const line of lines) {
            const colon = line.indexOf(":");
            const field = colon < 0 ? line : line.slice(0, colon);
            const value = colon < 0 ? "" : line.slice(colon + 1).replace(/^ /, "");
            if (line === "") {
                if (message.data) emit(message);
                message = { event: "message", data: "" };
            } else if (field === "data") message.data += message.data ? `\n${value}` : value;
            else if (field === "event") message.event = value;
            else if (field === "id") message.id = value;
        }
    };
}
