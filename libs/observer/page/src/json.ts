/** Deeper values are not indented further, because the text would grow with the square of the depth. */
const DEPTH_MAX = 30;

/** A string, which may be cut off, an empty object or array, a mark, or white space. */
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"?|\{\}|\[\]|[{}[\],:]|\s+/g;

/** Indents JSON as text. `JSON.parse` would round a 64-bit number, and refuse a state that is cut off. */
export function indent(json: string): string {
    let depth = 0;
    const line = () => `\n${"  ".repeat(Math.max(0, Math.min(depth, DEPTH_MAX)))}`;
    return json.replace(TOKEN, (token) => {
        switch (token) {
            case "{":
            case "[":
                depth++;
                return token + line();
            case "}":
            case "]":
                depth--;
                return line() + token;
            case ",":
                return token + line();
            case ":":
                return ": ";
            default:
                return token.trim();
        }
    });
}
