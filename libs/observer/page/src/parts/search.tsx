import { setParams } from "@shared/route";

/** A search field whose text is in the address, too. */
export function Search({ what, value, onChange }: { what: string; value: string; onChange: (text: string) => void }) {
    return (
        <input
            type="search"
            aria-label={what}
            placeholder={what}
            value={value}
            onInput={(event) => {
                onChange(event.currentTarget.value);
                setParams({ search: event.currentTarget.value });
            }}
        />
    );
}
