// The part with the charts: one time axis for everything.

import { TimeAxis } from "./axis.js";
import { commands, links } from "./commands.js";
import { controls } from "./controls.js";
import { formatTime, lastBefore, seconds } from "./data.js";
import { heartbeats } from "./heartbeats.js";
import { indexes } from "./indexes.js";
import { lanes } from "./lanes.js";
import { load } from "./load.js";

/** extent returns the time from the first start of a node to the last thing that happened. */
export function extent(run) {
  const spans = run.nodes.flatMap((node) => node.spans ?? []), margin = 0.03 * run.end;
  const from = spans.reduce((first, span) => Math.min(first, span.from), 0);
  const to = spans.reduce((last, span) => Math.max(last, span.to), Math.max(run.end, ...run.course.map((moment) => moment.at)));
  return [seconds(from - margin), seconds(Math.max(to, 1e6) + margin)];
}

const hint = "Point at a chart to see the state of each node. Drag to zoom in, double-click for the whole run.";

/** timeline adds the charts to a section. */
export function timeline(section, run, colors) {
  section.hidden = false;
  const whole = extent(run), margin = 0.03 * seconds(run.end);
  const busiest = run.heartbeats?.busiest ?? { from: 0, to: 0 }; // a caption names it, so it must be in view
  const from = Math.min(-2 * margin, seconds(busiest.from)), to = seconds(Math.max(run.end, busiest.to)) + margin;
  const axis = new TimeAxis(whole, [Math.max(whole[0], from), Math.min(whole[1], to)]);
  const failure = run.focus ? [["Failure", () => axis.show(seconds(run.focus.from), seconds(run.focus.to))]] : [];
  const { place, line } = controls(section, axis, failure, hint);
  const first = lanes(place, axis, run, colors);
  heartbeats(place, axis, run, colors);
  links(place, axis, run, colors);
  commands(place, axis, run, colors);
  indexes(place, axis, run, colors);
  load(place, axis, run, colors);
  first.hooks.setCursor = [(u) => { line.textContent = u.cursor.left < 0 ? hint : state(run, u.posToVal(u.cursor.left, "x"), axis.width); }];

  for (const button of document.querySelectorAll("[data-at]")) {
    button.addEventListener("click", () => {
      const at = Number(button.dataset.at), width = Math.min(0.5, seconds(run.end) / 4);
      axis.show(at - width / 2, at + width / 2);
      section.scrollIntoView({ behavior: "smooth" });
    });
  }
  return axis;
}

/** state says what each node was at a time. */
function state(run, t, width) {
  const at = t * 1e9;
  const states = run.nodes.map((node) => {
    const span = node.spans?.[lastBefore(node.spans, at, (s) => s.from)];
    if (!span || (span.to < at && !node.commit.length)) return `${node.id} –`;
    if (span.role === "down" || span.role === "running") return `${node.id} ${span.role}`;
    const commit = node.commit[lastBefore(node.commit, at, (p) => p.at)];
    return `${node.id} ${span.role.replace("_", "-")}, term ${span.term}${commit?.value > 0 ? `, committed ${commit.value}` : ""}`;
  });
  return [formatTime(t, width), ...states].join("  ·  ");
}
