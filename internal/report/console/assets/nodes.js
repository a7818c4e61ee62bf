// One lane per node: its role now and in the last minute, its log, and what can be done to it. The last lane is the clients.

import { counted, element, once, set } from "./dom.js";

const span = 60; // seconds
const words = { runs: "Runs", leader: "Leader", follower: "Follower", candidate: "Candidate", paused: "Paused", down: "Down", silent: "No answer" };

const order = new Map(); // the position of each node, from 0

/** color returns the class that gives a node its color, for as long as it exists. */
export function color(id) {
  if (!order.has(id)) order.set(id, /^n[1-9]\d*$/.test(id) ? Number(id.slice(1)) - 1 : order.size);
  return `node${(order.get(id) % 9) + 1}`;
}

/** name is what the lane says about a time. */
const name = (s) => s.role === "leader" ? `term ${s.term}` : ["down", "paused"].includes(s.role) ? s.role : "";

/** draw puts bars into a lane. Each is [from, to, class, text], with times in seconds before now. */
function draw(lane, bars) {
  while (lane.children.length > bars.length) lane.lastChild.remove();
  bars.forEach(([from, to, kind, text, height], i) => {
    const bar = lane.children[i] ?? element(lane, "span");
    set(bar, { class: kind, "data-label": text || null });
    bar.style.left = `${100 * (1 - Math.min(from, span) / span)}%`;
    bar.style.right = `${100 * (to / span)}%`;
    bar.style.height = height ? `${height}%` : "";
  });
}

/** button adds a button whose name and action depend on the node's role. */
function button(parent, id, request, choose) {
  const made = element(parent, "button", { type: "button" });
  let action;
  made.addEventListener("click", once(made, () => request({ do: action, node: id })));
  return (role, alone, member, actions) => {
    const [name, next, possible] = choose(role, alone, member);
    action = next;
    set(made, { hidden: actions.includes(next) ? null : "", "aria-disabled": possible ? null : "true", "aria-label": `${name} ${id}`, "data-do": next }, name);
  };
}

function row(parent, id, request) {
  const article = element(parent, "article", { class: `lane ${color(id)}`, "aria-label": id, "data-node": id });
  const title = element(article, "h3");
  element(title, "b", {}, id);
  const role = element(title, "span");
  const rate = element(title, "small", { class: "rate" });
  const facts = element(article, "p", { class: "facts" });
  const lane = element(article, "div", { class: "past", "aria-hidden": "true" });
  const bar = element(article, "div", { class: "buttons" });
  const runs = (r) => r !== "down";
  const buttons = [
    button(bar, id, request, (r) => runs(r) ? ["Kill", "kill", true] : ["Restart", "restart", true]),
    button(bar, id, request, (r) => r === "paused" ? ["Resume", "resume", true] : ["Pause", "pause", runs(r)]),
    button(bar, id, request, (r, alone) => alone ? ["Reconnect", "heal", true] : ["Isolate", "isolate", true]),
    button(bar, id, request, (r, alone, member) => ["Make leader", "transfer", r === "follower" && member]),
    button(bar, id, request, (r, alone, member) => member ? ["Remove", "remove", true] : ["Add", "add", true]),
  ];
  const placed = new Set(["kill", "pause"]); // the faults that have a button
  const update = (node, now, alone, { facts: known, actions, faults, heartbeat_limit: limit }) => {
    for (const { name: fault } of faults ?? []) {
      if (!placed.has(fault)) buttons.push(button(bar, id, request, (r) => [fault[0].toUpperCase() + fault.slice(1), fault, runs(r)]));
      placed.add(fault);
    }
    set(article, { "data-role": node.role });
    const past = node.past ?? [];
    const since = runs(node.role) && node.role !== "paused" ? "" : ` since ${new Date(past.at(-1).from).toLocaleTimeString()}`;
    set(role, { class: "role" }, words[node.role] + since + (node.member ? "" : ", no member"));
    const numbers = { term: node.term, committed: node.commit, applied: node.applied };
    const shown = Object.keys(numbers).filter((fact) => known?.includes(fact)).map((fact) => `${fact} ${numbers[fact]}`).join(" · ");
    set(facts, {}, shown && !runs(node.role) ? `last: ${shown}` : shown);
    const sent = node.role === "leader" && node.heartbeats;
    set(rate, { class: sent?.peak > limit ? "rate over" : "rate", hidden: sent ? null : "" }, sent ? `${counted(sent.last_second, "heartbeat", "heartbeats")}/s, peak ${sent.peak}, limit ${limit}` : "");
    buttons.forEach((show) => show(node.role, alone, node.member, actions));
    const ago = (time) => Math.max(0, (now - Date.parse(time)) / 1000);
    draw(lane, past.map((s, i) => [ago(s.from), i + 1 < past.length ? ago(past[i + 1].from) : 0, s.role, name(s)])
      .map(([from, to, role, text]) => [from, to, role, Math.min(from, span) - to > 10 ? text : ""])); // a short bar has no space for it
  };
  return { article, update };
}

function clients(parent, request) {
  const article = element(parent, "article", { class: "lane clients", "aria-label": "clients" });
  element(element(article, "h3"), "b", {}, "clients");
  const facts = element(article, "p", { class: "facts" });
  const lane = element(article, "div", { class: "past", "aria-hidden": "true" });
  const load = element(element(article, "div", { class: "buttons" }), "button", { type: "button", hidden: "" });
  let action;
  load.addEventListener("click", once(load, () => request({ do: action })));
  return ({ clients: seconds, load: state, actions }, now) => {
    article.hidden = !state;
    action = state === "stopped" ? "start-load" : "stop-load";
    set(load, { hidden: state && actions.includes(action) ? null : "", "data-do": action }, state === "stopped" ? "Start clients" : "Stop clients");
    const second = Math.floor(now / 1000);
    const whole = (seconds ?? []).filter((s) => s.unix < second); // the current one is not over
    const last = whole.filter((s) => s.unix >= second - 3), sum = (key) => last.reduce((total, s) => total + s[key], 0);
    const failed = sum("failed");
    const served = counted(Math.round(sum("ok") / 3), "read or write", "reads and writes");
    set(facts, {}, `${served} a second${failed ? `, ${failed} failed just now` : ""}`);
    const most = Math.max(10, ...whole.map((s) => s.ok + s.failed));
    draw(lane, whole.map((s) => [now / 1000 - s.unix, Math.max(0, now / 1000 - s.unix - 0.8), s.ok ? "ok" : "failed", "", 100 * Math.max(s.ok || s.failed, 1) / most]));
  };
}

export function nodes(place, request) {
  const rows = new Map();
  const last = clients(place, request);
  return (state) => {
    const now = Date.parse(state.at);
    for (const [id, { article }] of rows) {
      if (state.nodes.some((node) => node.id === id)) continue;
      article.remove(); // it was removed from the cluster
      rows.delete(id);
    }
    state.nodes.forEach((node, i) => {
      if (!rows.has(node.id)) {
        rows.set(node.id, row(place, node.id, request));
        place.insertBefore(rows.get(node.id).article, place.children[i]);
      }
      const own = (state.links ?? []).filter((l) => l.from === node.id || l.to === node.id);
      rows.get(node.id).update(node, now, own.length > 0 && own.every((l) => l.cut), state);
    });
    last(state, now);
  };
}
