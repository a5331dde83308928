// What is known of the chosen row: beside the list, or above the page on a phone.

import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";

interface Props {
    title: string;
    onClose: () => void;
    children: ComponentChildren;
}

export function Panel({ title, onClose, children }: Props) {
    const panel = useRef<HTMLElement>(null);
    const close = () => {
        // The keyboard goes on in the list.
        if (panel.current!.contains(document.activeElement)) document.querySelector<HTMLElement>(".list")?.focus();
        onClose();
    };
    useEffect(() => {
        const key = (event: KeyboardEvent) => {
            if (event.key === "Escape" && !document.querySelector("dialog[open]")) close();
        };
        addEventListener("keydown", key);
        return () => removeEventListener("keydown", key);
    }, [onClose]);
    return (
        <aside ref={panel} class="panel card" aria-label={title}>
            <header>
                <h2>{title}</h2>
                <button type="button" class="close" aria-label="Close" onClick={close}>
                    ✕
                </button>
            </header>
            {children}
        </aside>
    );
}
