// One worker or singleton: its current message, its stack and its last crash.

import { setParams } from "@shared/route";
import { useGet } from "../hooks";
import { count, duration, latency, time } from "../text";
import type { Symptom, WorkerDetails, WorkerRow } from "../types";
import { Actions } from "./child";
import { Panel } from "./panel";
import { Fact } from "./process";
import { ProcessLink } from "./process-link";

export const SYMPTOMS: Record<Symptom, { severity: "critical" | "warning"; meaning: string }> = {
    HUNG: { severity: "critical", meaning: "One message blocks all others. The stack shows where its handler waits." },
    CRASHING: { severity: "critical", meaning: "It has crashed in the last minute, or is paused after crashes." },
    DOWN: { severity: "critical", meaning: "It waits for a restart, a quorum or a node." },
    SLOW: { severity: "warning", meaning: "Its handler takes long for each message. The stack shows where." },
    HOT: { severity: "warning", meaning: "Its handler is fast, but it gets many messages. Spread them over more ids." },
};

interface Props {
    id: string;
    /** Not set for a singleton. */
    supervisor?: string;
    node: string;
    /** Not set while the worker is not among the top rows. */
    row?: WorkerRow;
}

export function WorkerPanel({ id, supervisor, node, row }: Props) {
    const query = new URLSearchParams({ id, ...(supervisor && { supervisor }) });
    const { value, problem } = useGet<WorkerDetails>(`api/nodes/${encodeURIComponent(node)}/worker?${query}`);
    const symptom = row?.symptom && SYMPTOMS[row.symptom];
    return (
        <Panel title={id} onClose={() => setParams({ id: "", supervisor: "", node: "" })}>
            {symptom && <p class={`notice ${symptom.severity}`}>{symptom.meaning}</p>}
            {(problem ?? value?.problem) && <p class="problem">{problem ?? value?.problem}</p>}
            <dl class="facts rows">
                <Fact name="Type">{row?.type}</Fact>
                <Fact name="Status">{value?.state.toLowerCase().replace("_", " ")}</Fact>
                <Fact name="Process">{value?.pid && <ProcessLink node={node} pid={value.pid} />}</Fact>
                <Fact name="Mean time">{row?.busy && row.rate && `about ${latency((1000 * row.busy) / row.rate)} a message`}</Fact>
            </dl>
            {value?.pid && <h3>Current message</h3>}
            {value?.pid && (value.handler ? <Handler {...value.handler} /> : <p class="quiet">None.</p>)}
            {value?.lastCrash && <LastCrash {...value.lastCrash} />}
            {value && supervisor && <Actions child={{ id, node }} supervisor={supervisor} />}
        </Panel>
    );
}

function Handler({ message, runningMillis, frame, stack }: NonNullable<WorkerDetails["handler"]>) {
    return (
        <>
            <dl class="facts rows">
                <Fact name="Type">{message}</Fact>
                <Fact name="Running">{runningMillis < 1000 ? "just seen" : `for at least ${duration(runningMillis)}`}</Fact>
                <Fact name="At">{frame && withoutPackage(frame)}</Fact>
            </dl>
            {stack.length > 0 && (
                <pre class="frames" tabIndex={0} aria-label="Stack">
                    {stack.map((each, index) => (
                        <div key={index} class={each === frame ? undefined : "quiet"} title={each}>
                            {withoutPackage(each)}
                        </div>
                    ))}
                </pre>
            )}
        </>
    );
}

function LastCrash(crash: NonNullable<WorkerDetails["lastCrash"]>) {
    return (
        <>
            <h3>Last crash{crash.count > 1 && ` of ${count(crash.count)}`}</h3>
            <dl class="facts rows">
                <Fact name="Time">{time(crash.time)}</Fact>
                <Fact name="Reason">{crash.text}</Fact>
                <Fact name="At">{withoutPackage(crash.frame)}</Fact>
            </dl>
        </>
    );
}

/** `app//shop.Cart.handle(Cart.java:7)` becomes `Cart.handle(Cart.java:7)`. */
function withoutPackage(frame: string): string {
    return /[^./]+\.[^./]+\(.*$/.exec(frame)?.[0] ?? frame;
}
