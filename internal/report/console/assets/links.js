// The network: a circle of nodes, and an arrow for each direction between two of them. Each arrow is a button.

import { element, once, set } from "./dom.js";
import { color } from "./nodes.js";

const width = 420, height = 330, radius = 118, size = 36;

/** place returns where a node is on the circle; the first one is at the top. */
function place(i, count, scale) {
  const angle = (2 * Math.PI * i) / count - Math.PI / 2;
  const low = count % 2 ? (radius / 2) * (1 - Math.cos(Math.PI / count)) : 0; // an odd number needs less space below the center
  return [width / 2 + radius * 1.25 * Math.cos(angle), height / 2 + low + radius * Math.sin(angle)].map((n) => n * scale);
}

/** line returns the ends of an arrow. The two directions are side by side. */
function line([x1, y1], [x2, y2]) {
  const length = Math.hypot(x2 - x1, y2 - y1), x = (x2 - x1) / length, y = (y2 - y1) / length;
  const side = 11, begin = size + 7, end = size + 9;
  return [x1 + x * begin - y * side, y1 + y * begin + x * side, x2 - x * end - y * side, y2 - y * end + x * side, x, y].map((n) => Math.round(n * 10) / 10);
}

/** arrow draws one direction. With changeable, it is a button. */
function arrow(parent, from, to, ends, changeable, fault, request) {
  const [x1, y1, x2, y2, x, y] = ends;
  const button = element(parent, "svg:g", { role: "img", "data-from": from, "data-to": to });
  const path = { x1, y1, x2, y2 };
  element(button, "svg:line", { ...path, class: "target" });
  element(button, "svg:line", { ...path, class: "wire" });
  const tip = (along, across) => `${x2 + x * along - y * across},${y2 + y * along + x * across}`;
  element(button, "svg:polygon", { points: [tip(3, 0), tip(-8, 5), tip(-8, -5)].join(" ") });
  const mark = element(button, "svg:text", { x: (x1 + x2) / 2, y: (y1 + y2) / 2, class: "mark" });
  let state = {};
  const act = once(button, () => request({ do: state.cut || state.faults ? "heal" : fault(), from, to }));
  if (changeable) {
    set(button, { role: "button", tabindex: 0 });
    button.addEventListener("click", act);
    button.addEventListener("keydown", (event) => {
      if (event.key !== "Enter" && event.key !== " ") return;
      event.preventDefault();
      act();
    });
  }
  return (link, sends, reaches) => {
    state = link;
    const faulty = link.faults?.join(", ");
    set(button, {
      class: link.cut ? "cut" : faulty ? "faulty" : !reaches ? "unused" : sends ? "sends" : "",
      "aria-pressed": changeable ? Boolean(link.cut || faulty) : null,
      "aria-label": `${from} to ${to}: ${link.cut ? "cut" : faulty || "works"}`,
    });
    const sign = link.cut ? "✕" : faulty ? "!" : "";
    if (mark.textContent !== sign) mark.textContent = sign;
  };
}

/** links draws the network. fault returns what a click does to a link that works. */
export function links(parent, fault, request) {
  let shown = "", arrows, circles;
  const build = (state) => {
    parent.replaceChildren();
    const scale = Math.max(1, state.nodes.length / 6); // many nodes need a larger circle
    const drawing = element(parent, "svg:svg", { viewBox: `0 0 ${width * scale} ${height * scale}`, role: "group", "aria-label": "Links between the nodes" });
    const at = new Map(state.nodes.map((node, i) => [node.id, place(i, state.nodes.length, scale)]));
    arrows = state.links.filter((l) => at.has(l.from) && at.has(l.to))
      .map((l) => [l.from, l.to, arrow(drawing, l.from, l.to, line(at.get(l.from), at.get(l.to)), state.actions.includes("cut"), fault, request)]);
    circles = state.nodes.map((node) => {
      const [cx, cy] = at.get(node.id), group = element(drawing, "svg:g", { "aria-hidden": "true" });
      element(group, "svg:circle", { cx, cy, r: size });
      element(group, "svg:text", { x: cx, y: cy - 6, class: "name" }, node.id).style.fontSize = `${Math.max(8, Math.min(16, 105 / node.id.length))}px`;
      const role = element(group, "svg:text", { x: cx, y: cy + 11 });
      return (now) => {
        set(group, { class: `node ${color(node.id)} ${now.role}` });
        set(role, {}, now.role === "silent" ? "no answer" : now.role);
      };
    });
  };
  return (state) => {
    if (!state.links) return; // the proxy does not answer
    const all = state.nodes.map((node) => node.id).join();
    if (all !== shown) {
      build(state);
      shown = all;
    }
    const leader = state.nodes.find((node) => node.role === "leader")?.id;
    const down = state.nodes.filter((node) => node.role === "down").map((node) => node.id);
    for (const [from, to, update] of arrows) {
      update(state.links.find((l) => l.from === from && l.to === to), from === leader, !down.includes(from) && !down.includes(to));
    }
    state.nodes.forEach((node, i) => circles[i](node));
  };
}
