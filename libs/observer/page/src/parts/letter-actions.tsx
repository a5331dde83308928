import { ActionButton } from "./action";

/** Retries or discards one dead letter. */
export function LetterActions({ number, done }: { number: number; done?: () => void }) {
    const body = { number: String(number) };
    return (
        <div class="choices">
            <ActionButton action={{ name: "retry-dead-letter", verb: "Retry", title: `Retry dead letter ${number}`, body, done }} />
            <ActionButton action={{ name: "discard-dead-letter", verb: "Discard", title: `Discard dead letter ${number}`, body, done }} />
        </div>
    );
}
