// The messages between the nodes, as arrows between lanes. The diagram has a time axis of its own, because messages take far less time
// than everything else.

import { TimeAxis } from "./axis.js";
import { area, chart, font } from "./chart.js";
import { controls } from "./controls.js";
import { counted, formatTime, lastBefore, seconds } from "./data.js";
import { markFailure } from "./lanes.js";
import { extent } from "./timeline.js";

const gap = 70; // between two lanes
const atFirst = 40; // messages in the first view
const longest = 5e7; // ns that it shows on each side
const mostDrawn = 1500;

/** brief says what a message is, in a few words. */
export function brief({ method, reply, fields = {} }) {
  if (reply) {
    const answer = fields.VoteGranted ?? fields.Success;
    return answer === undefined ? `${method} reply` : answer ? (method === "RequestVote" ? "vote" : "ok") : method === "RequestVote" ? "no vote" : "rejected";
  }
  if (method === "AppendEntries") return fields.Entries ? counted(fields.Entries, "entry", "entries") : "heartbeat";
  if (method === "RequestVote") return fields.PreVote ? "pre-vote?" : `vote? term ${fields.Term}`;
  return method;
}

/** center returns the index of the message at the failure, else at the first fault, else the first one. */
function center(run) {
  const at = (run.course.find((m) => m.kind === "failure") ?? run.course.find((m) => m.kind === "fault"))?.at ?? 0;
  return Math.max(0, lastBefore(run.messages, at, (m) => m.at));
}

/** messages adds the diagram to a section, if the run has messages. */
export function messages(section, run, colors) {
  if (!run.messages.length) return undefined;
  section.hidden = false;
  const all = run.messages, middle = center(run);
  const at = all[middle].at, margin = 5e5;
  const from = Math.max(all[Math.max(0, middle - atFirst / 2)].at, at - longest), to = Math.min(all[Math.min(all.length - 1, middle + atFirst / 2)].at, at + longest);
  const [first, last] = extent(run);
  const axis = new TimeAxis([Math.max(first, seconds(all[0].at) - 0.01), Math.min(last, seconds(all.at(-1).at) + 0.01)], [seconds(from - margin), seconds(to + margin)]);
  const { place, line } = controls(section, axis, [["Failure", () => axis.reset()]].slice(run.focus ? 0 : 1), "Click an arrow to see the fields of the message.");
  const lane = new Map(run.nodes.map((node, i) => [node.id, i]));
  const details = section.appendChild(document.createElement("div"));
  let chosen = null, drawn = [];

  const draw = (u) => {
    const color = colors();
    const visible = all.slice(Math.max(0, lastBefore(all, axis.from * 1e9, (m) => m.at) + 1), lastBefore(all, axis.to * 1e9, (m) => m.at) + 1);
    drawn = [];
    names(u, run, color);
    area(u, (ctx, box, x) => {
      const y = (id) => box.top + 16 + lane.get(id) * gap;
      roles(ctx, box, x, y, run, color);
      if (visible.length > mostDrawn) {
        ctx.fillStyle = color.ink;
        ctx.fillText(`${visible.length} messages: zoom in to see them`, box.left + 10, box.top + 16 + gap / 2);
        return;
      }
      const labels = new Map(); // where the last text ends, by row
      for (const m of visible) {
        if (!lane.has(m.from) || !lane.has(m.to)) continue;
        const line = { m, x1: x(seconds(m.at)), y1: y(m.from), x2: x(seconds(m.at + (m.delay ?? 0))) + 5, y2: y(m.to) };
        drawn.push(line);
        arrow(ctx, line, color, color.node(lane.get(m.from)), chosen && chosen.call === m.call);
        label(ctx, line, labels, color);
      }
    });
    markFailure(u, run, color);
  };
  const failed = run.course.some((moment) => moment.kind === "failure");
  const plot = chart(place, axis, {
    title: `Solid: request. Dashed: reply. Red cross: lost. ${failed ? "Red line: the failure. " : ""}The colour is that of the sender`,
    label: "Messages between the nodes over time. The list below has the same as text.",
    height: (run.nodes.length - 1) * gap + 36, colors, y: { range: [0, 1] }, over: draw,
  });
  const choose = (m) => {
    chosen = m;
    plot.redraw();
    show(details, m, all);
  };
  plot.over.addEventListener("click", (event) => {
    const box = plot.over.getBoundingClientRect(), left = plot.bbox.left / devicePixelRatio, top = plot.bbox.top / devicePixelRatio;
    const found = nearest(drawn, event.clientX - box.left + left, event.clientY - box.top + top);
    if (found) choose(found.m);
  });
  list(section, axis, all, choose);
  line.setAttribute("aria-live", "off");
  return axis;
}

function names(u, run, color) {
  const { ctx } = u, ratio = devicePixelRatio;
  ctx.save();
  ctx.scale(ratio, ratio);
  ctx.textAlign = "right";
  ctx.textBaseline = "middle";
  ctx.font = `bold ${font}`;
  run.nodes.forEach((node, i) => {
    ctx.fillStyle = color.node(i);
    ctx.fillText(node.id, u.bbox.left / ratio - 8, u.bbox.top / ratio + 16 + i * gap);
  });
  ctx.restore();
}

/** roles draws each node as a line: thick while it leads, and none while it is down. */
function roles(ctx, box, x, y, run, color) {
  run.nodes.forEach((node, i) => (node.spans ?? []).forEach((span) => {
    if (span.role === "down") return;
    const left = Math.max(box.left, x(seconds(span.from))), right = Math.min(box.left + box.width, x(seconds(span.to)));
    const thickness = span.role === "leader" ? 7 : 2;
    ctx.globalAlpha = 0.55;
    ctx.fillStyle = color.node(i);
    if (right > left) ctx.fillRect(left, y(node.id) - thickness / 2, right - left, thickness);
    ctx.globalAlpha = 1;
  }));
}

function arrow(ctx, { m, x1, y1, x2, y2 }, color, own, chosen) {
  const end = m.lost ? 0.5 : 1, [x, y] = [x1 + (x2 - x1) * end, y1 + (y2 - y1) * end];
  ctx.strokeStyle = ctx.fillStyle = m.lost ? color.fail : own;
  ctx.lineWidth = chosen ? 3 : 1.25;
  ctx.setLineDash(m.reply ? [4, 3] : []);
  ctx.beginPath();
  ctx.moveTo(x1, y1);
  ctx.lineTo(x, y);
  ctx.stroke();
  ctx.setLineDash([]);
  ctx.beginPath();
  if (m.lost) {
    for (const side of [-4, 4]) {
      ctx.moveTo(x - 4, y - side);
      ctx.lineTo(x + 4, y + side);
    }
    ctx.lineWidth = 2;
    ctx.stroke();
    return;
  }
  const angle = Math.atan2(y2 - y1, x2 - x1);
  ctx.moveTo(x2, y2);
  for (const turn of [-0.4, 0.4]) ctx.lineTo(x2 - 8 * Math.cos(angle + turn), y2 - 8 * Math.sin(angle + turn));
  ctx.fill();
}

/** label writes next to an arrow what the message is, if there is space. */
function label(ctx, { m, x1, y1, x2, y2 }, taken, color) {
  const top = y2 > y1 ? y1 : y1 - gap, middle = top + (m.reply ? 0.7 : 0.3) * gap; // between the sender and the lane next to it
  const row = `${top} ${m.reply}`, words = brief(m), left = x1 + ((x2 - x1) * (middle - y1)) / (y2 - y1) + 5;
  if (left < (taken.get(row) ?? -Infinity)) return;
  ctx.fillStyle = color.ink;
  ctx.textBaseline = "middle";
  ctx.fillText(words, left, middle);
  taken.set(row, left + ctx.measureText(words).width + 8);
}

/** nearest returns the arrow within 10 pixels of a point. */
function nearest(arrows, px, py) {
  let best = null, least = 10;
  for (const a of arrows) {
    const share = (py - a.y1) / (a.y2 - a.y1);
    if (share < -0.1 || share > 1.1) continue;
    const distance = Math.abs(a.x1 + (a.x2 - a.x1) * share - px);
    if (distance < least) [best, least] = [a, distance];
  }
  return best;
}

/** fate says what faults did to a message. */
const fate = (m) => [m.lost ? "lost" : "", m.delay ? `delayed by ${(m.delay / 1e6).toFixed(1)} ms` : "", ...(m.fate ?? []).filter((f) => f !== "delay" && f !== "black_hole" && f !== "drop")].filter(Boolean).join(", ");

const width = 0.001; // times of messages have microseconds

/** show writes everything that is known of a message, and of the other half of its call. */
function show(place, chosen, all) {
  place.className = "message";
  place.replaceChildren(...all.filter((m) => m.call === chosen.call).map((m) => {
    const part = document.createElement("div");
    const title = part.appendChild(document.createElement("p"));
    title.appendChild(document.createElement("b")).textContent = `${m.method} ${m.reply ? "reply" : "request"}`;
    title.append(` ${m.from} → ${m.to} at ${formatTime(seconds(m.at), width)}${fate(m) ? `, ${fate(m)}` : ""}`);
    const fields = part.appendChild(document.createElement("dl"));
    const isText = ([, value]) => (typeof value === "string" ? 1 : 0); // names and addresses come last
    for (const [name, value] of Object.entries(m.fields ?? {}).sort((a, b) => isText(a) - isText(b))) {
      const pair = fields.appendChild(document.createElement("div"));
      pair.appendChild(document.createElement("dt")).textContent = name;
      pair.appendChild(document.createElement("dd")).textContent = value === "" ? "–" : String(value);
    }
    return part;
  }));
}

/** list adds the visible messages as a table, for those who cannot use the diagram. */
function list(section, axis, all, choose) {
  const most = 200;
  const details = section.appendChild(document.createElement("details"));
  details.appendChild(document.createElement("summary")).textContent = "The messages in view, as a list";
  const table = details.appendChild(document.createElement("ol"));
  table.className = "course";
  const fill = () => {
    if (!details.open) return;
    const first = lastBefore(all, axis.from * 1e9, (m) => m.at) + 1, last = lastBefore(all, axis.to * 1e9, (m) => m.at) + 1;
    table.replaceChildren(...all.slice(first, Math.min(last, first + most)).map((m) => {
      const row = document.createElement("li");
      const button = row.appendChild(document.createElement("button"));
      button.type = "button";
      button.textContent = formatTime(seconds(m.at), width);
      button.addEventListener("click", () => choose(m));
      row.append(" ");
      row.appendChild(document.createElement("span")).textContent = `${m.from} → ${m.to}: ${brief(m)}${fate(m) ? `, ${fate(m)}` : ""}`;
      return row;
    }));
    if (last - first > most) table.appendChild(document.createElement("li")).textContent = `${last - first - most} more: zoom in`;
  };
  details.addEventListener("toggle", fill);
  axis.onChange(fill);
}
