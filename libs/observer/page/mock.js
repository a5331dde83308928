// Plays a cluster for the page, without Pando: node mock.js [--port N] [--nodes N] [--children N] [--play] [--markup] [--token T:ROLE]...
//
// `--play` loses nodes, splits the cluster and moves children in a loop. `--markup` adds names that look like HTML.
// Tests cause what they need: POST /mock/kill?node=…, /mock/start?node=…, /mock/cut?node=…&peer=… and /mock/heal.
import { createServer } from "node:http";
import { readFile } from "node:fs/promises";
import { parseArgs } from "node:util";
import { MockCluster } from "./mock-cluster.js";

const { values: options } = parseArgs({
    options: {
        port: { type: "string", default: "7900" },
        nodes: { type: "string", default: "4" },
        children: { type: "string", default: "10000" },
        play: { type: "boolean", default: false },
        markup: { type: "boolean", default: false },
        token: { type: "string", multiple: true, default: [] },
    },
});

const bundle = new URL("../src/main/resources/dev/pando/observer/console/", import.meta.url);
const types = { html: "text/html; charset=utf-8", js: "text/javascript", css: "text/css", svg: "image/svg+xml" };
const safety = {
    "Content-Security-Policy":
        "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self' data:",
    "X-Content-Type-Options": "nosniff",
    "Cache-Control": "no-store",
};
const cluster = new MockCluster(Number(options.nodes), Number(options.children), options.markup);
const roles = new Map(options.token.map((each) => each.split(":")));

/** An answer other than 200. */
class Refusal extends Error {
    constructor(status, message) {
        super(message);
        this.status = status;
    }
}

function roleOf(request) {
    if (roles.size === 0) return "operate";
    const role = roles.get((request.headers.authorization ?? "").replace("Bearer ", ""));
    if (!role) throw new Refusal(401, "this console needs a token: ask whoever runs the cluster for one");
    return role;
}

async function file(name, response) {
    const extension = name.split(".").pop();
    if (!/^[a-z]+\.[a-z]+$/.test(name) || !types[extension]) throw new Refusal(404, `no such file: ${name}`);
    response.writeHead(200, { ...safety, "Content-Type": types[extension] });
    response.end(await readFile(new URL(name, bundle)));
}

function json(response, status, body) {
    response.writeHead(status, { ...safety, "Content-Type": "application/json" });
    response.end(JSON.stringify(body));
}

function live(request, response) {
    response.writeHead(200, { ...safety, "Content-Type": "text/event-stream" });
    const send = (event, data, id) => {
        response.write(`event: ${event}\n${id ? `id: ${id}\n` : ""}data: ${JSON.stringify(data)}\n\n`);
    };
    response.on("close", cluster.follow(send, Number(request.headers["last-event-id"] ?? 0)));
}

async function bodyOf(request) {
    let text = "";
    for await (const part of request) text += part;
    return JSON.parse(text || "{}");
}

async function answer(request, response) {
    const url = new URL(request.url, "http://localhost");
    const query = Object.fromEntries(url.searchParams);
    const [place, ...path] = url.pathname.slice(1).split("/").map(decodeURIComponent);
    if (place === "mock") {
        cluster[path[0]](query.node, query.peer);
        return json(response, 200, {});
    }
    if (place !== "console") throw new Refusal(404, "the page is at /console/");
    if (path[0] !== "api") return file(path[0] || "index.html", response);
    const role = roleOf(request);
    const [, what, ...rest] = path;
    if (what === "session") {
        return json(response, 200, { ...cluster.session(), user: "anna", role, loopback: roles.size === 0 });
    }
    if (what === "history") return json(response, 200, { samples: [] });
    if (what === "live") return live(request, response);
    if (what === "actions") {
        if (role !== "operate") throw new Refusal(403, "your token may only read: an action needs the role 'operate'");
        const text = cluster.act(rest[0], await bodyOf(request), query["dry-run"] === "true");
        return json(response, 200, text);
    }
    const found = cluster.read(what, rest, query);
    if (!found) throw new Refusal(404, `${rest.at(-1) ?? what} is gone`);
    return json(response, 200, found);
}

const server = createServer((request, response) => {
    answer(request, response).catch((error) => json(response, error.status ?? 400, { error: error.message }));
});
server.listen(Number(options.port), "127.0.0.1", () => {
    console.log(`http://127.0.0.1:${server.address().port}/console/`);
});
if (options.play) cluster.play();
