// The chart of the heartbeats that each node sends, with their limit.

import { area, chart } from "./chart.js";
import { seconds } from "./data.js";
import { steps } from "./indexes.js";
import { markFailure, shadeFaults } from "./lanes.js";

/**
 * @typedef {Record<string, {at: number, value: number}[] | null>} Lines
 * @typedef {{left: number, top: number, width: number, height: number}} Box
 */

/**
 * heartbeats adds the chart, if the nodes have reported their heartbeats.
 * @param {HTMLElement} parent
 * @param {import("./axis.js").TimeAxis} axis
 * @param {{nodes: {id: string}[], heartbeats?: {limit: number, peak: number, counts: Lines, rates: Lines, peaks: Lines}}} run
 * @param {typeof import("./theme.js").currentColors} colors
 */
export function heartbeats(parent, axis, run, colors) {
  if (!run.heartbeats) return;
  const { limit, peak, counts, rates, peaks } = run.heartbeats;
  const marks = Object.values(peaks).flatMap((points) => points ?? []);
  const highest = marks.filter(({ value }) => value === peak).sort((a, b) => a.at - b.at)[0];
  const top = 1.35 * Math.max(limit, peak);

  /** @type {(ctx: CanvasRenderingContext2D, box: Box, x: (seconds: number) => number) => void} */
  const draw = (ctx, box, x) => {
    const y = (/** @type {number} */ value) => box.top + (1 - value / top) * (box.height - 1);
    ctx.fillStyle = colors().fail;
    ctx.fillRect(box.left, y(limit), box.width, 1);
    ctx.textAlign = "right";
    ctx.fillText(`limit ${limit}`, box.left + box.width - 4, y(limit) - 7);
    run.nodes.forEach(({ id }, i) => {
      ctx.strokeStyle = ctx.fillStyle = colors().node(i);
      ctx.lineWidth = 1.75;
      for (const lines of [counts, rates]) {
        ctx.setLineDash(lines === rates ? [4, 2] : []);
        ctx.beginPath();
        steps(ctx, lines[id] ?? [], x, y, box.left + box.width);
        ctx.stroke();
      }
      for (const { at, value } of peaks[id] ?? []) {
        ctx.beginPath();
        ctx.arc(x(seconds(at)), y(value), 3.5, 0, 2 * Math.PI);
        ctx.fill();
      }
    });
    ctx.fillStyle = colors().ink;
    if (!highest) {
      ctx.textAlign = "left";
      ctx.fillText(`busiest second: ${peak}, while no scrape saw that leader`, box.left + 4, box.top + 7);
      return;
    }
    const words = `busiest second: ${peak}`, half = ctx.measureText(words).width / 2 + 4;
    const middle = x(seconds(highest.at));
    if (middle < box.left || middle > box.left + box.width) return;
    ctx.textAlign = "center";
    const right = box.left + box.width - ctx.measureText(`limit ${limit}`).width - 12;
    const isCloseToLimit = peak <= limit && y(peak) - y(limit) < 20;
    ctx.fillText(words, Math.min(Math.max(middle, box.left + half), right - half), y(isCloseToLimit ? limit : peak) - 10);
  };
  chart(parent, axis, {
    title: "Heartbeats a second from each leader to one peer. Line: the count of the last second. Dashes: a mean. Dot: the node's own peak",
    label: `The heartbeat rate of each node over time. The busiest second had ${peak}, and the limit is ${limit}.`,
    height: 130, colors, y: { range: [0, top] }, values: String, ticks: undefined,
    under: (/** @type {unknown} */ u) => shadeFaults(u, run, colors()),
    over: (/** @type {unknown} */ u) => {
      area(u, draw);
      markFailure(u, run, colors());
    },
  });
}
