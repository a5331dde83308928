import { Name } from "../parts/table";
import { sentence } from "../text";
import type { Answer, Options, Question } from "../types";

const RADIO_BUTTONS_MAX = 6;
/** An answer adds to these options, and replaces all others. */
const RULES = ["where", "skip", "accept", "refund-where", "reversed-where", "debit-where", "ignore"];

interface Props {
    questions: Question[];
    options: Options;
    onAnswer: (options: Options) => void;
}

/** All questions as one form. An option holds for all files of an archive, so equal questions are asked once. */
export function Questions({ questions, options, onAnswer }: Props) {
    const distinct = [...new Map(questions.map((question) => [`${question.option} ${question.text}`, question])).values()];
    const submit = (event: SubmitEvent) => {
        event.preventDefault();
        const form = new FormData(event.currentTarget as HTMLFormElement);
        const answers = distinct.map((question, index) => {
            const value = form.get(String(index)) as string;
            return question.choices.length > 0 ? choicesOf(question)[Number(value)]!.options : { [question.option]: [value.trim()] };
        });
        onAnswer(answers.reduce(plus, options));
    };
    return (
        <form class="questions" onSubmit={submit}>
            {distinct.map((question, index) => (
                <fieldset>
                    <legend id={`question-${index}`}>{sentence(question.text)}</legend>
                    {question.places && question.places.length > 0 && (
                        <p class="quiet">
                            <Name>{`For example: ${question.places.join(", ")}`}</Name>
                        </p>
                    )}
                    <Choice question={question} name={String(index)} labelId={`question-${index}`} />
                </fieldset>
            ))}
            <div class="buttons">
                <button type="submit" class="primary">
                    Continue to the preview
                </button>
            </div>
        </form>
    );
}

function plus(options: Options, answer: Options): Options {
    const added = Object.entries(answer).map(([name, values]) => [name, RULES.includes(name) ? [...new Set([...(options[name] ?? []), ...values])] : values]);
    return { ...options, ...Object.fromEntries(added) };
}

/** The suggested answer comes first. */
function choicesOf({ choices, suggested }: Question): Answer[] {
    return suggested ? [suggested, ...choices.filter((choice) => choice.label !== suggested.label)] : choices;
}

function Choice({ question, name, labelId }: { question: Question; name: string; labelId: string }) {
    const { option, suggested } = question;
    if (question.choices.length === 0) {
        return <input name={name} required pattern=".*\S.*" dir="auto" aria-labelledby={labelId} defaultValue={suggested?.options[option]?.[0]} />;
    }
    const choices = choicesOf(question);
    if (choices.length > RADIO_BUTTONS_MAX) {
        return (
            <select name={name} required aria-labelledby={labelId}>
                {!suggested && <option value="">Choose…</option>}
                {choices.map((choice, index) => (
                    <option value={index}>{choice === suggested ? `${choice.label} (suggested)` : choice.label}</option>
                ))}
            </select>
        );
    }
    return (
        <>
            {choices.map((choice, index) => (
                <label class="choice">
                    <input type="radio" name={name} value={index} required defaultChecked={choice === suggested} />
                    <span>
                        <bdi>{choice.label}</bdi> {choice === suggested && <span class="quiet">(suggested)</span>}
                    </span>
                </label>
            ))}
        </>
    );
}
