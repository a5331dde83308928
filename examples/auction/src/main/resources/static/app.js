// Users' text reaches the page only through textContent, so it never becomes markup.

const RETRY_DELAY_MS = 1000;
const REQUEST_TIMEOUT_MS = 20_000;
const REFRESH_DELAY_MS = 200;

const parameters = new URLSearchParams(location.search);
const user = parameters.get("name");
const page = /^[1-9]\d{0,8}$/.test(parameters.get("page")) ? Number(parameters.get("page")) : 1;
const query = `?name=${encodeURIComponent(user)}`;
const cards = new Map(); // auction id → { lot, card }
const visitors = new Map(); // name → time of arrival
let filter; // the fields of the search form, as the URL has set them
let missed = null; // the changes since a running refresh began

const $ = (selector, parent = document) => parent.querySelector(selector);
const element = (tag, textContent, properties) => Object.assign(document.createElement(tag), { textContent }, properties);
const euros = (cents) => (cents / 100).toLocaleString("en", { style: "currency", currency: "EUR" });
// crypto.randomUUID is missing on plain HTTP, except on localhost.
const randomId = () => crypto.getRandomValues(new Uint32Array(4)).join("");
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const pageQuery = (page) => `?${new URLSearchParams({ ...filter, page })}`;

/** Repeats a request under one idempotency key until its outcome is known. Throws if it is refused. */
async function post(path, body, onRetry) {
  const headers = { "Content-Type": "application/json", "Idempotency-Key": randomId() };
  for (;;) {
    const request = { method: "POST", headers, body: JSON.stringify(body), signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) };
    const response = await fetch(path + query, request).catch(() => null);
    if (response?.ok) return;
    if (response && ![502, 503, 504].includes(response.status)) {
      const problem = await response.json().catch(() => ({}));
      throw new Error(problem.detail ?? `The server answered with status ${response.status}.`);
    }
    onRetry();
    await sleep(RETRY_DELAY_MS);
  }
}

/** Posts the [path, body] that `request` makes of a form's fields. Ignores a second click meanwhile. */
function onSubmit(form, request) {
  const say = (text) => ($("[role=alert]", form).textContent = text);
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    if (form.classList.contains("busy")) return;
    form.classList.add("busy");
    try {
      await post(...request(Object.fromEntries(new FormData(form))), () => say("No answer yet. Trying again…"));
      form.reset();
      say("");
    } catch (error) {
      say(error.message);
    }
    form.classList.remove("busy");
  });
}

function status({ status, deadline, offers }) {
  const seconds = Math.max(0, Math.ceil((Date.parse(deadline) - Date.now()) / 1000));
  const time = { hours: Math.floor(seconds / 3600), minutes: Math.floor(seconds / 60) % 60, seconds: seconds % 60 };
  return {
    OPEN: seconds > 0 ? `${new Intl.DurationFormat("en", { style: "narrow" }).format(time)} left` : "closing",
    CHARGING: "awaiting payment",
    SOLD: `sold to ${offers[0]?.bidder}`,
    UNSOLD: "not sold",
    IN_DOUBT: "payment unconfirmed",
  }[status];
}

function addCard(id) {
  const card = $("#lot").content.firstElementChild.cloneNode(true);
  onSubmit($("form", card), (fields) => [`auctions/${encodeURIComponent(id)}/bids`, { cents: Math.round(fields.euros * 100) }]);
  return card;
}

function removeCard(id) {
  cards.get(id)?.card.remove();
  cards.delete(id);
}

/** Updates a card in place, which keeps the focus and a half-typed bid. */
function showLot(lot) {
  if (lot.status === "ABSENT") return removeCard(lot.id);
  if (lot.version <= cards.get(lot.id)?.lot.version) return;
  const card = cards.get(lot.id)?.card ?? addCard(lot.id);
  cards.set(lot.id, { lot, card });
  card.dataset.status = lot.status;
  $("h2", card).textContent = lot.title;
  $(".seller", card).textContent = lot.seller;
  $(".bids", card).textContent = lot.bids === 1 ? "1 bid" : `${lot.bids} bids`;
  $(".status", card).textContent = status(lot);
  $(".price", card).textContent = euros(lot.offers[0]?.cents ?? 0);
  $("form", card).hidden = lot.status !== "OPEN" || lot.seller === user;
  $("ol", card).replaceChildren(...lot.offers.map(({ bidder, cents }) => {
    const row = element("li", "", { className: bidder === user ? "own" : "" });
    row.append(element("bdi", bidder), element("span", euros(cents)));
    return row;
  }));
}

function showPage({ lots, hasNext }) {
  const ids = new Set(lots.map((lot) => lot.id));
  [...cards.keys()].filter((id) => !ids.has(id)).forEach(removeCard);
  lots.forEach((lot, index) => {
    showLot(lot);
    const { card } = cards.get(lot.id);
    const occupant = $("#lots").children[index] ?? null;
    if (card !== occupant) $("#lots").insertBefore(card, occupant);
  });
  const link = (a, to, exists) => (exists ? a.setAttribute("href", pageQuery(to)) : a.removeAttribute("href"));
  link($("[rel=prev]"), page - 1, page > 1);
  link($("[rel=next]"), page + 1, hasNext);
  $("#page").textContent = `Page ${page}`;
  $("nav").hidden = page === 1 && !hasNext;
}

/** A bid changes only its card. Any other change can move lots into or out of this page. */
function onChange(lot) {
  if (cards.has(lot.id)) showLot(lot);
  if (missed) missed.push(lot);
  else if (lot.status !== "OPEN" || lot.bids === 0) refresh();
}

/** Queries the page again, and then replays the changes that its answer may lack. */
async function refresh() {
  for (let delay = REFRESH_DELAY_MS; ; delay = RETRY_DELAY_MS) {
    missed = [];
    await sleep(delay);
    const found = await fetch(`auctions${pageQuery(page)}`, { signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) })
      .then((response) => response.ok && response.json())
      .catch(() => null);
    if (!found) continue;
    const changes = missed;
    missed = null;
    showPage(found);
    return changes.forEach(onChange);
  }
}

function showVisitors({ snapshot, joined, updated, left }) {
  if (snapshot) visitors.clear();
  Object.entries({ ...joined, ...updated }).forEach(([name, since]) => visitors.set(name, new Date(since)));
  Object.keys(left).forEach((name) => visitors.delete(name));
  const rows = [...visitors].map(([name, since]) => element("li", name, { title: `since ${since.toLocaleTimeString()}` }));
  $("#visitors").replaceChildren(...rows);
}

function connect() {
  const events = new EventSource(`events${pageQuery(page)}`);
  const on = (name, show) => events.addEventListener(name, (event) => show(JSON.parse(event.data)));
  on("lots", showPage);
  on("lot", onChange);
  on("balance", (cents) => ($("#balance").textContent = euros(cents)));
  on("visitors", showVisitors);
  events.onopen = () => ($("#connection").textContent = "");
  events.onerror = () => {
    $("#connection").textContent = "Reconnecting…";
    // EventSource reconnects by itself, except after an error status such as a proxy's 502.
    if (events.readyState === EventSource.CLOSED) setTimeout(connect, RETRY_DELAY_MS);
  };
  // A page in the back/forward cache would keep its connection, and so stay present.
  window.onpagehide = () => events.close();
  window.onpageshow = (event) => event.persisted && connect();
}

if (user?.trim() && user.length <= $("#enter input").maxLength) {
  $("#user").textContent = user;
  $("main").hidden = $("#deposit").hidden = false;
  const { name, search, status: wanted } = $("#filter").elements;
  name.value = user;
  search.value = parameters.get("search")?.slice(0, search.maxLength) ?? "";
  wanted.value = parameters.get("status") ?? "";
  filter = Object.fromEntries(new FormData($("#filter")));
  onSubmit($("#deposit"), () => ["deposits", { cents: 10_000 }]);
  onSubmit($("#sell"), (fields) => [`auctions/${randomId()}`, { title: fields.item, seconds: Number(fields.seconds) }]);
  setInterval(() => cards.forEach(({ lot, card }) => ($(".status", card).textContent = status(lot))), 1000);
  connect();
} else {
  $("#enter").hidden = false;
  $("#enter input").focus();
}
