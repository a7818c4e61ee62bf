// The charts of the user's test commands and of the links between services: a lane for each, with bars for the times of its work.

import { area, chart } from "./chart.js";
import { seconds } from "./data.js";
import { markFailure, shadeFaults } from "./lanes.js";

const height = 30; // of a lane: its name, and the bars below that
const nameHeight = 15;

/**
 * @typedef {{from: number, to: number}} Range
 * @typedef {{name: string, executions: (Range & {outcome: string})[]}} Command
 */

/**
 * commands adds the chart, if the run has test commands.
 * @param {HTMLElement} parent
 * @param {any} axis
 * @param {{commands?: Command[], quiet?: Range[]}} run
 * @param {() => Record<string, string>} colors
 */
export function commands(parent, axis, run, colors) {
  if (!run.commands) return;
  const quiet = run.quiet ? [{ name: "quiet periods", executions: run.quiet.map((period) => ({ ...period, outcome: "quiet" })) }] : [];
  barLanes(parent, axis, run, colors, [...run.commands, ...quiet], {
    title: "Test commands. Green: succeeded. Red: failed. Grey: killed. Brown: hung, or not started",
    label: "When each test command ran. The list under “Test commands” says how they ended.",
  });
}

/**
 * links adds the chart of the requests, if the run has any.
 * @param {HTMLElement} parent
 * @param {any} axis
 * @param {{links?: {from: string, to: string, bars: Command["executions"]}[]}} run
 * @param {() => Record<string, string>} colors
 */
export function links(parent, axis, run, colors) {
  if (!run.links) return;
  barLanes(parent, axis, run, colors, run.links.map(({ from, to, bars }) => ({ name: `${from} → ${to}`, executions: bars })), {
    title: "Requests. Green: served. Red: an error, or no reply. Brown: waiting on a dead connection",
    label: "When the services called each other. The table under “Requests between the nodes” counts the outcomes.",
  });
}

/**
 * @param {HTMLElement} parent
 * @param {any} axis
 * @param {object} run
 * @param {() => Record<string, string>} colors
 * @param {Command[]} lanes
 * @param {{title: string, label: string}} words
 */
function barLanes(parent, axis, run, colors, lanes, words) {
  /** @type {(ctx: CanvasRenderingContext2D, box: {left: number, top: number}, x: (t: number) => number) => void} */
  const drawLanes = (ctx, box, x) => {
    const color = colors();
    /** @type {Record<string, string>} */
    const fills = { succeeded: color.pass, failed: color.fail, killed: color.soft, quiet: color.soft };
    ctx.textBaseline = "middle";
    lanes.forEach((lane, row) => {
      const top = box.top + row * height;
      ctx.globalAlpha = 1;
      ctx.fillStyle = color.soft;
      ctx.fillText(lane.name, box.left + 4, top + nameHeight / 2 + 1);
      for (const succeeded of [true, false]) { // the others are drawn on top, and higher, so that they differ not only in colour
        for (const one of lane.executions.filter(({ outcome }) => (outcome === "succeeded") === succeeded)) {
          const left = x(seconds(one.from)), inset = succeeded ? 3 : 0;
          ctx.globalAlpha = succeeded ? 0.5 : 0.9;
          ctx.fillStyle = fills[one.outcome] ?? color.unknown;
          ctx.fillRect(left, top + nameHeight + inset, Math.max(2, x(seconds(one.to)) - left), height - nameHeight - 1 - 2 * inset);
        }
      }
    });
  };

  chart(parent, axis, /** @type {any} */ ({
    ...words,
    height: lanes.length * height + 4, colors, y: { range: [0, lanes.length] },
    under: (/** @type {unknown} */ u) => shadeFaults(u, run, colors()),
    over: (/** @type {unknown} */ u) => {
      area(u, drawLanes);
      markFailure(u, run, colors());
    },
  }));
}
