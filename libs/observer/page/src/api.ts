import { request } from "@shared/request";

/** What an action does, or would do in a dry run. */
export interface Outcome {
    text: string;
    affected?: number;
}

export function act(action: string, body: object, dryRun: boolean): Promise<Outcome> {
    const init = { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) };
    return request(`api/actions/${action}${dryRun ? "?dry-run=true" : ""}`, init, (response) => response.json());
}
