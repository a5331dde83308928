import type { ComponentChildren } from "preact";
import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";

interface Props {
    title: string;
    /** On the button that submits. */
    verb: string;
    danger?: boolean;
    disabled?: boolean;
    problem?: string;
    /** Resolves to whether the dialog is finished. It is never called again while it runs. */
    onSubmit: (form: FormData) => Promise<boolean>;
    onClose: () => void;
    children: ComponentChildren;
}

/** A modal form. When it closes, the browser returns the focus to the button that opened it. */
export function Dialog({ title, verb, danger, disabled, problem, onSubmit, onClose, children }: Props) {
    const dialog = useRef<HTMLDialogElement>(null);
    const id = useId();
    // A second click can arrive before the next render, so state alone would let it through.
    const running = useRef(false);
    const [busy, setBusy] = useState(false);
    useLayoutEffect(() => dialog.current!.showModal(), []);

    const submit = async (event: SubmitEvent) => {
        event.preventDefault();
        if (running.current || !dialog.current?.open) return;
        setBusy((running.current = true));
        try {
            if (await onSubmit(new FormData(event.currentTarget as HTMLFormElement))) dialog.current?.close();
        } finally {
            setBusy((running.current = false));
        }
    };
    return (
        <dialog ref={dialog} aria-labelledby={id} onClose={onClose} onCancel={(event) => busy && event.preventDefault()}>
            <form method="dialog" onSubmit={submit}>
                <h2 id={id}>{title}</h2>
                {children}
                {problem && (
                    <p class="notice" role="alert">
                        {problem}
                    </p>
                )}
                <div class="buttons">
                    <button type="button" disabled={busy} onClick={() => dialog.current!.close()}>
                        Cancel
                    </button>
                    <button type="submit" class={danger ? "danger" : "primary"} disabled={disabled} aria-disabled={busy}>
                        {busy ? "Working…" : verb}
                    </button>
                </div>
            </form>
        </dialog>
    );
}
