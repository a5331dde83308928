// Exact arithmetic on amounts of one currency, and their display in the user's locale.

import type { Amount } from "./types";

export function decimalsOf(amount: Amount): number {
    return amount.split(".")[1]?.length ?? 0;
}

function toUnits(amount: Amount, decimals: number): bigint {
    return BigInt(amount.replace(".", "") + "0".repeat(decimals - decimalsOf(amount)));
}

function fromUnits(units: bigint, decimals: number): Amount {
    const digits = (units < 0n ? -units : units).toString().padStart(decimals + 1, "0");
    const point = digits.length - decimals;
    return `${units < 0n ? "-" : ""}${digits.slice(0, point)}${decimals > 0 ? "." : ""}${digits.slice(point)}`;
}

export function sum(amounts: Amount[]): Amount {
    const decimals = amounts.reduce((most, amount) => Math.max(most, decimalsOf(amount)), 0);
    return fromUnits(amounts.reduce((total, amount) => total + toUnits(amount, decimals), 0n), decimals);
}

export function negated(amount: Amount): Amount {
    return fromUnits(-toUnits(amount, decimalsOf(amount)), decimalsOf(amount));
}

export function minus(amount: Amount, other: Amount): Amount {
    return sum([amount, negated(other)]);
}

export function sign(amount: Amount): number {
    return Math.sign(Number(amount));
}

const formats = new Map<string, Intl.NumberFormat>();

/** `Intl` formats a string exactly. It gets the amount's own decimals, since it would round some currencies. */
export function money(amount: Amount, currency: string): string {
    const decimals = decimalsOf(amount);
    const key = currency + decimals;
    if (!formats.has(key)) {
        formats.set(key, new Intl.NumberFormat(undefined, { style: "currency", currency, minimumFractionDigits: decimals, maximumFractionDigits: decimals }));
    }
    return formats.get(key)!.format(amount as `${number}`);
}

/** An amount as the user would type it: with the locale's decimal mark, and without grouping. */
export function typed(amount: Amount): string {
    return (0.5).toLocaleString().includes(",") ? amount.replace(".", ",") : amount;
}

/** Reads a typed amount. A point and a comma both mark the decimals, so grouping is refused. */
export function parse(text: string, decimals: number): Amount | undefined {
    // Arabic-Indic and Persian digits start at multiples of 16.
    const latin = text.trim().replace(/[٠-٩۰-۹]/g, (digit) => String(digit.charCodeAt(0) % 16));
    const [, whole, fraction = ""] = /^(\d+)(?:[.,٫](\d*))?$/.exec(latin) ?? [];
    if (whole === undefined || fraction.length > decimals) return undefined;
    return fromUnits(BigInt(whole + fraction.padEnd(decimals, "0")), decimals);
}
