// The chart of the commit index and the applied index of each node.

import { area, chart } from "./chart.js";
import { lastBefore, seconds } from "./data.js";
import { markFailure, shadeFaults } from "./lanes.js";

/** indexes adds the chart, if the run has indexes. */
export function indexes(parent, axis, run, colors) {
  const lines = run.nodes.flatMap((node, i) => [[node.commit, []], [node.applied, [3, 3]]].map(([points, dash]) => ({ points, dash, i })));
  const highest = lines.reduce((top, { points }) => points.reduce((most, p) => Math.max(most, p.value), top), 0);
  if (!highest) return;

  /** visible returns the points of a line that the range shows, and the one before it. */
  const visible = ({ points }) => points.slice(Math.max(0, lastBefore(points, axis.from * 1e9, (p) => p.at)), lastBefore(points, axis.to * 1e9, (p) => p.at) + 1);

  /** range returns the least and the highest index in view. */
  const range = () => {
    let [low, high] = [Infinity, 0];
    for (const line of lines) {
      for (const { value } of visible(line)) {
        if (value >= 0) [low, high] = [Math.min(low, value), Math.max(high, value)];
      }
    }
    return low < high ? [low, high] : [Math.max(0, high - 1), high + 1];
  };

  const draw = (u) => {
    const color = colors(), { min, max } = u.scales.y;
    area(u, (ctx, box, x) => {
      const y = (value) => box.top + (1 - (value - min) / (max - min)) * (box.height - 2) + 1;
      for (const line of lines) {
        ctx.strokeStyle = color.node(line.i);
        ctx.lineWidth = line.dash.length ? 1 : 1.75;
        ctx.setLineDash(line.dash);
        ctx.beginPath();
        steps(ctx, visible(line), x, y, box.left + box.width);
        ctx.stroke();
      }
    });
    markFailure(u, run, color);
  };
  chart(parent, axis, {
    title: "Entries in the log of each node: committed (line) and applied (dashes)",
    label: "The commit index and the applied index of each node over time.",
    height: 120, colors, y: { range }, values: (value) => (Number.isInteger(value) ? String(value) : ""), under: (u) => shadeFaults(u, run, colors()), over: draw,
  });
}

/** steps adds a line with steps to the path. While the node was down, there is a gap. Points within a pixel become one. */
export function steps(ctx, points, x, y, end) {
  let level = null, drawn = -Infinity;
  points.forEach(({ at, value }, i) => {
    const left = x(seconds(at));
    if (value >= 0 && level !== null && left - drawn < 1 && i + 1 < points.length && points[i + 1].value >= 0) return;
    if (level !== null) ctx.lineTo(left, level);
    level = value < 0 ? null : y(value);
    if (level !== null && value >= 0) (drawn === -Infinity || points[i - 1]?.value < 0 ? ctx.moveTo(left, level) : ctx.lineTo(left, level));
    drawn = left;
  });
  if (level !== null) ctx.lineTo(end, level);
}
