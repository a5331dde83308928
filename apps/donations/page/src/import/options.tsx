import { Loaded, useLoad } from "../load";
import { Dialog } from "../parts/dialog";
import { capitalized } from "../text";
import type { KnownOption, Options } from "../types";

interface Props {
    options: Options;
    onApply: (options: Options) => void;
    onClose: () => void;
}

/** Every option of `pando import`, as the service lists them. */
export function OptionsDialog({ options, onApply, onClose }: Props) {
    const load = useLoad<{ options: KnownOption[] }>("import-options");
    const apply = async (form: FormData) => {
        const entries = [...form].map(([name, text]) => [name, (text as string).split("\n").filter((line) => line.trim() !== "")] as const);
        onApply(Object.fromEntries(entries.filter(([, values]) => values.length > 0)));
        return true;
    };
    return (
        <Dialog title="Reading options" verb="Check the file again" disabled={!load.value} onSubmit={apply} onClose={onClose}>
            <p class="quiet">Leave a field empty, and Pando finds it out or asks.</p>
            <Loaded load={load} what="the options">
                {(known) => (
                    <div class="options">
                        {known.options.map((option) => (
                            <label>
                                {capitalized(option.name.replaceAll("-", " "))}
                                <Field option={option} values={options[option.name] ?? []} />
                                <small>
                                    {option.description} {option.repeatable && "One on each line."}
                                </small>
                            </label>
                        ))}
                    </div>
                )}
            </Loaded>
        </Dialog>
    );
}

function Field({ option: { name, choices, repeatable }, values }: { option: KnownOption; values: string[] }) {
    if (repeatable) return <textarea name={name} rows={Math.max(1, values.length)} dir="auto" defaultValue={values.join("\n")} />;
    if (choices.length === 0) return <input name={name} dir="auto" autocomplete="off" defaultValue={values[0]} />;
    return (
        <select name={name}>
            {[...new Set(["", ...choices, ...values])].map((choice) => (
                <option selected={choice === values[0]}>{choice}</option>
            ))}
        </select>
    );
}
