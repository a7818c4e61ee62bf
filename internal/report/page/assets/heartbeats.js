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
 * @param {{nodes: {id: string}[], heartbeats?: {limit: number, peak: number, busiest: {from: number, to: number}, rates: Lines, peaks: Lines}}} run
 * @param {typeof import("./theme.js").currentColors} colors
 */
export function heartbeats(parent, axis, run, colors) {
  if (!run.heartbeats) return;
  const { limit, peak, busiest, rates, peaks } = run.heartbeats;
  const top = 1.35 * Math.max(limit, peak);

  /** @type {(ctx: CanvasRenderingContext2D, box: Box, x: (seconds: number) => number) => void} */
  const draw = (ctx, box, x) => {
    const y = (/** @type {number} */ value) => box.top + (1 - value / top) * (box.height - 1);
    ctx.fillStyle = colors().fail;
    ctx.fillRect(box.left, y(limit), box.width, 1);
    ctx.textAlign = "right";
    ctx.fillText(`limit ${limit}`, box.left + box.width - 4, y(limit) - 7);
    run.nodes.forEach(({ id }, i) => {
      for (const lines of [rates, peaks]) {
        ctx.strokeStyle = colors().node(i);
        ctx.lineWidth = lines === peaks ? 1 : 1.75;
        ctx.setLineDash(lines === peaks ? [3, 3] : []);
        ctx.beginPath();
        steps(ctx, lines[id] ?? [], x, y, box.left + box.width);
        ctx.stroke();
      }
    });
    const words = `busiest second: ${peak}`, half = ctx.measureText(words).width / 2 + 4;
    const middle = x(seconds((busiest.from + busiest.to) / 2));
    if (middle < box.left || middle > box.left + box.width) return;
    ctx.textAlign = "center";
    ctx.fillStyle = colors().ink;
    ctx.fillText(words, Math.min(Math.max(middle, box.left + half), box.left + box.width - half), y(peak) + (peak > limit ? -7 : 11));
  };
  chart(parent, axis, {
    title: `Heartbeats a second from each node to one peer. Line: the mean between two scrapes. Dashes: the node's busiest second so far, at most ${peak}. Limit: ${limit}`,
    label: `The heartbeat rate of each node over time. The busiest second had ${peak}, and the limit is ${limit}.`,
    height: 130, colors, y: { range: [0, top] }, values: String, ticks: undefined,
    under: (/** @type {unknown} */ u) => shadeFaults(u, run, colors()),
    over: (/** @type {unknown} */ u) => {
      area(u, draw);
      markFailure(u, run, colors());
    },
  });
}
