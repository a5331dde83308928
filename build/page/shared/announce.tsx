// Confirms an action in a line at the bottom of the page, which screen readers read out.

import { useEffect, useState } from "preact/hooks";

const VISIBLE_MILLIS = 10_000;

let show: (text: string) => void = () => {};

export function announce(text: string) {
    show(text);
}

/** Belongs into the page once. */
export function Announcements() {
    const [text, setText] = useState("");
    show = setText;
    useEffect(() => {
        const timer = setTimeout(() => setText(""), VISIBLE_MILLIS);
        return () => clearTimeout(timer);
    }, [text]);
    return (
        <div role="status" class="said">
            {text && <p>{text}</p>}
        </div>
    );
}
