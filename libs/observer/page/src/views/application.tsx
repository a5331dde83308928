// The first page for users of entities: dead letters by cause, requests, jobs, schedules and singletons.

import type { ComponentChildren } from "preact";
import { useGet } from "../hooks";
import { ActionButton } from "../parts/action";
import { EntityLink } from "../parts/entity-link";
import { EntitySearch } from "../parts/entity-search";
import { Table } from "../parts/table";
import { atLeast, className, count, duration, latency, short, time } from "../text";
import type { Application, OfCause, OfJob, OfRequest, OfSingleton, Schedule, Section, Traffic } from "../types";

export function ApplicationView() {
    const { value, problem } = useGet<Application>("api/application");
    return (
        <>
            <EntitySearch />
            {problem && <p class="problem">{problem}</p>}
            {value ? <Sections {...value} /> : !problem && <p class="quiet">Asking the nodes…</p>}
        </>
    );
}

function Sections({ minutes, deadLetters, requests, jobs, schedules, singletons }: Application) {
    const span = `last ${minutes} minutes`;
    return (
        <>
            <Card title="Dead letters" note="by cause" section={deadLetters}>
                <ul class="plain entries">
                    {deadLetters.rows.map((group) => (
                        <Cause key={JSON.stringify(group.cause)} {...group} />
                    ))}
                </ul>
            </Card>
            <Card title="Requests" note={span} section={requests} empty="No entity has had a request.">
                <Table numbers columns={["Request", "Count", "Errors", "Median", "p99"]} rows={requests.rows.map(requestCells)} />
            </Card>
            <Card title="Jobs" note={`attempts of the ${span}`} section={jobs}>
                <Table numbers columns={["Class", "Waiting", "Longest wait", "Running", "Attempts", "Failures", "Median", "p99", ""]} rows={jobs.rows.map(jobCells)} />
            </Card>
            <Card title="Schedules" section={schedules}>
                <Table columns={["Schedule", "Last run", "Next run"]} rows={schedules.rows.map(scheduleCells)} />
            </Card>
            <Card title="Singletons" section={{ rows: singletons, missing: [] }}>
                <Table columns={["Singleton", "Node"]} rows={singletons.map(singletonCells)} />
            </Card>
        </>
    );
}

interface CardProps {
    title: string;
    note?: string;
    section: Section<unknown>;
    /** Without this text, a section that has nothing is hidden. */
    empty?: string;
    children: ComponentChildren;
}

function Card({ title, note, section: { rows, missing }, empty, children }: CardProps) {
    if (rows.length === 0 && missing.length === 0 && !empty) return null;
    return (
        <section class="card" aria-label={title}>
            <h2>
                {title} <small class="quiet">{note}</small>
            </h2>
            {missing.map((reason) => (
                <p key={reason} class="problem">
                    Incomplete: {reason}
                </p>
            ))}
            {rows.length > 0 ? children : missing.length === 0 && <p class="quiet">{empty}</p>}
        </section>
    );
}

function Cause({ cause, count: letters, more, latest, entity }: OfCause) {
    return (
        <li>
            <div class="what">
                <p>
                    <strong>
                        {atLeast(letters, more)} × {cause.kind}
                    </strong>
                    : {cause.type} {className(cause.content)}
                </p>
                <p class="bad">{cause.error}</p>
                <p class="quiet">
                    The latest at {time(latest)}, for <EntityLink entity={entity} />
                </p>
            </div>
            <ActionButton action={{ name: "retry-cause", verb: "Retry", title: "Retry the dead letters of this cause", body: { ...cause } }} />
        </li>
    );
}

function requestCells({ kind, request, way, traffic }: OfRequest) {
    const name = (
        <>
            <strong>{kind}</strong> {request} <span class="quiet">{way}</span>
        </>
    );
    return [name, ...trafficCells(traffic)];
}

function jobCells({ name, backlog, attempts }: OfJob) {
    const action = backlog?.paused
        ? { name: "resume-jobs", verb: "Resume", title: `Resume ${className(name)}` }
        : { name: "pause-jobs", verb: "Pause", title: `Pause ${className(name)}` };
    return [
        <>
            <strong title={name}>{className(name)}</strong> {backlog?.paused && <span class="bad">paused</span>}
        </>,
        backlog ? atLeast(backlog.waiting, backlog.moreWaiting) : "–",
        backlog?.waitMillis ? duration(backlog.waitMillis) : "–",
        count(backlog?.running),
        ...(attempts ? trafficCells(attempts) : ["0", "0", "–", "–"]),
        <ActionButton action={{ ...action, body: { class: name } }} />,
    ];
}

function trafficCells({ count: all, errors, medianMillis, p99Millis }: Traffic) {
    return [count(all), <span class={errors > 0 ? "bad" : undefined}>{count(errors)}</span>, latency(medianMillis), latency(p99Millis)];
}

function scheduleCells({ name, timetable, last, next, problem }: Schedule) {
    return [<Named name={name} note={timetable} problem={problem} />, last ? `${time(last.due)} on ${short(last.node)}, ${last.status}` : "–", time(next)];
}

function singletonCells({ name, node, problem }: OfSingleton) {
    return [<Named name={name} problem={problem} />, node ? short(node) : <span class="bad">none</span>];
}

function Named({ name, note, problem }: { name: string; note?: string; problem?: string }) {
    return (
        <>
            <strong>{name}</strong> <span class="quiet">{note}</span>
            {problem && <p class="bad">{problem}</p>}
        </>
    );
}
