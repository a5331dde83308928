// Asks for a token when the server wants one.

import { useEffect, useRef, useState } from "preact/hooks";
import { tokensFrom } from "../api";

interface Question {
    refused: boolean;
    answer: (token: string) => void;
}

export function Login() {
    const [question, setQuestion] = useState<Question>();
    const dialog = useRef<HTMLDialogElement>(null);
    useEffect(() => tokensFrom((refused) => new Promise((answer) => setQuestion({ refused, answer }))), []);
    useEffect(() => {
        if (question) dialog.current!.showModal();
    }, [question]);
    if (!question) return null;

    const submit = (event: SubmitEvent) => {
        event.preventDefault();
        const token = new FormData(event.currentTarget as HTMLFormElement).get("token") as string;
        setQuestion(undefined);
        question.answer(token.trim());
    };
    return (
        <dialog ref={dialog} class="login" aria-labelledby="login-title" onClose={() => dialog.current?.showModal()}>
            <form method="dialog" onSubmit={submit}>
                <h2 id="login-title">A token, please</h2>
                <p id="login-problem">
                    {question.refused ? "That token was refused. " : "This console is not open to all. "}
                    Whoever runs the cluster can give you one.
                </p>
                <label>
                    Token
                    <input
                        name="token"
                        type="password"
                        required
                        autocomplete="off"
                        pattern="\s*[!-~]+\s*"
                        title="Letters, digits and signs without spaces"
                        aria-describedby="login-problem"
                    />
                </label>
                <p class="quiet">The browser forgets it when you close this tab.</p>
                <div class="buttons">
                    <button type="submit" class="primary">
                        Open the console
                    </button>
                </div>
            </form>
        </dialog>
    );
}
