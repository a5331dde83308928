// Actions: first what would happen, then a confirmation, then the result.

import { useEffect, useRef, useState } from "preact/hooks";
import { announce, Announcements } from "@shared/announce";
import { act, type Outcome } from "../api";
import { model } from "../model";

export interface Action {
    /** The server's name for it. */
    name: string;
    title: string;
    /** On the button that does it. */
    verb: string;
    body: Record<string, string>;
    /** A part of the body that the user chooses first. */
    choice?: { field: string; label: string; options: { value: string; text: string }[] };
    /** Called after it has succeeded. */
    done?: () => void;
}

let open: (action: Action) => void = () => {};

/** A button that opens the dialog; only those who may act see it. */
export function ActionButton({ action, label = `${action.verb}…` }: { action: Action; label?: string }) {
    if (model.session?.role !== "operate") return null;
    return (
        <button type="button" class="action" onClick={() => open(action)}>
            {label}
        </button>
    );
}

/** Belongs into the page once. */
export function ActionDialog() {
    const [action, setAction] = useState<Action>();
    useEffect(() => {
        open = (next) => {
            announce("");
            setAction(next);
        };
    }, []);
    const closed = (text: string) => {
        setAction(undefined);
        announce(text);
    };
    return (
        <>
            {action && <Confirmation action={action} closed={closed} />}
            <Announcements />
        </>
    );
}

function Confirmation({ action, closed }: { action: Action; closed: (said: string) => void }) {
    const dialog = useRef<HTMLDialogElement>(null);
    const [chosen, setChosen] = useState(action.choice?.options[0]?.value ?? "");
    const [plan, setPlan] = useState<Outcome>();
    const [problem, setProblem] = useState<string>();
    const [busy, setBusy] = useState(false);
    const result = useRef("");
    const body = action.choice ? { ...action.body, [action.choice.field]: chosen } : action.body;

    useEffect(() => dialog.current!.showModal(), []);
    useEffect(() => {
        let ended = false;
        setPlan(undefined);
        setProblem(undefined);
        act(action.name, body, true).then(
            (outcome) => !ended && setPlan(outcome),
            (error: Error) => !ended && setProblem(error.message),
        );
        return () => {
            ended = true;
        };
    }, [chosen]);

    const confirm = async (event: Event) => {
        event.preventDefault();
        setBusy(true);
        try {
            result.current = `Done: ${(await act(action.name, body, false)).text}`;
            action.done?.();
            // The browser then gives the focus back to the button that opened the dialog.
            dialog.current?.close();
        } catch (error) {
            setProblem((error as Error).message);
            setBusy(false);
        }
    };
    return (
        <dialog ref={dialog} class="confirmation" aria-labelledby="action-title" onClose={() => closed(result.current)}>
            <form method="dialog" onSubmit={confirm}>
                <h2 id="action-title">{action.title}</h2>
                {action.choice && (
                    <label>
                        {action.choice.label}
                        <select value={chosen} onChange={(event) => setChosen(event.currentTarget.value)}>
                            {action.choice.options.map((option) => (
                                <option key={option.value} value={option.value}>
                                    {option.text}
                                </option>
                            ))}
                        </select>
                    </label>
                )}
                <div class="plan" aria-live="polite">
                    {problem && <p class="problem">{problem}</p>}
                    {!problem && (plan ? <p>{plan.text}</p> : <p class="quiet">Asking what would happen…</p>)}
                </div>
                <div class="buttons">
                    <button type="button" onClick={() => dialog.current!.close()}>
                        Cancel
                    </button>
                    <button type="submit" class="danger" disabled={busy || !plan || problem !== undefined}>
                        {busy ? "Working…" : action.verb}
                    </button>
                </div>
            </form>
        </dialog>
    );
}
