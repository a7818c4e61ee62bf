// The charts of the clients: how many operations were answered, and how long each took.

import uPlot from "./uplot/uPlot.esm.js";
import { area, chart } from "./chart.js";
import { lastBefore, seconds } from "./data.js";
import { markFailure, shadeFaults } from "./lanes.js";

const narrowestBin = 0.05; // seconds; below that, a rate says nothing

/** binWidth returns a round width, so that a range has at most a hundred bins. */
function binWidth(range) {
  const least = Math.max(narrowestBin, range / 100), power = 10 ** Math.floor(Math.log10(least));
  return [1, 2, 5, 10].map((n) => n * power).find((width) => width >= least * 0.999);
}

/** rates counts operations per second in each bin, those with an answer and the others. ends has the times of the ends, sorted. */
function rates(answered, others, axis, weight) {
  const width = binWidth(axis.width), first = Math.floor(axis.from / width), last = Math.ceil(axis.to / width);
  const times = [], rows = [[], []];
  for (let bin = first; bin <= last; bin++) {
    times.push(bin * width);
    [answered, others].forEach((ends, i) => {
      const n = lastBefore(ends, (bin + 1) * width, (t) => t) - lastBefore(ends, bin * width, (t) => t);
      rows[i].push(i && !n ? null : (n * (i ? 1 : weight)) / width);
    });
  }
  return [times, ...rows];
}

/** load adds both charts. */
export function load(parent, axis, run, colors) {
  const all = run.operations.filter((op) => !op.final);
  if (!all.length) return;
  const ends = (wanted) => all.filter((op) => (op.outcome === "ok") === wanted).map((op) => seconds(op.return)).sort((a, b) => a - b);
  const answered = ends(true), others = ends(false);
  const common = { colors, under: (u) => shadeFaults(u, run, colors()) };
  chart(parent, axis, {
    ...common, title: `Acknowledged operations per second${others.length ? ". Red: refused or without an answer" : ""}`,
    label: "Operations of all clients per second over time.",
    height: 90, y: { range: (_, min, max) => [0, Math.max(1, max ?? 1)] }, values: String,
    series: [["pass", "22"], ["fail", "88"]].map(([name, alpha]) => ({
      stroke: () => colors()[name], fill: () => colors()[name] + alpha, width: 1.5, points: { show: false }, paths: uPlot.paths.stepped({ align: 1 }),
    })),
    data: () => rates(answered, others, axis, run.sampled), over: (u) => markFailure(u, run, colors()),
  });
  latencies(parent, axis, run, all, common);
}

/** latencies draws a dot for each operation: when it began, and how long it took. */
function latencies(parent, axis, run, all, common) {
  const calls = Float64Array.from(all, (op) => seconds(op.call));
  const took = Float64Array.from(all, (op) => Math.max(1e-5, seconds(op.return - op.call)));
  const lost = Uint8Array.from(all, (op) => (op.outcome === "ok" ? 0 : 1));
  const low = 10 ** Math.floor(Math.log10(took.reduce((a, b) => Math.min(a, b)))), high = 10 ** Math.ceil(Math.log10(took.reduce((a, b) => Math.max(a, b))));
  const powers = Array.from({ length: Math.round(Math.log10(high / low)) + 1 }, (_, i) => low * 10 ** i);
  const height = Float32Array.from(took, (t) => Math.log(t / low) / Math.log(high / low)); // 0 to 1
  const draw = (u) => {
    const color = common.colors();
    area(u, (ctx, box, x) => {
      const first = lastBefore(calls, axis.from, (t) => t), last = lastBefore(calls, axis.to, (t) => t);
      const columns = Math.ceil(box.width / 2) + 2, rows = Math.ceil(box.height / 2) + 2;
      const dots = new Uint8Array(columns * rows); // one in each 2 by 2 pixels is enough
      const unanswered = [];
      for (let i = Math.max(0, first); i <= last; i++) {
        const left = x(calls[i]) - box.left, top = (1 - height[i]) * box.height;
        if (lost[i]) unanswered.push([left, top]);
        else dots[(left >> 1) * rows + (top >> 1)] = 1;
      }
      ctx.fillStyle = color.pass;
      ctx.globalAlpha = 0.7;
      for (let from = dots.indexOf(1); from >= 0; ) { // dots below each other are one rectangle
        let to = from + 1;
        while (dots[to] && to % rows) to++;
        ctx.fillRect(box.left + 2 * Math.floor(from / rows), box.top + 2 * (from % rows), 2, 2 * (to - from));
        from = dots.indexOf(1, to);
      }
      ctx.fillStyle = color.fail;
      ctx.globalAlpha = 1;
      for (const [left, top] of unanswered) ctx.fillRect(box.left + left - 1, box.top + top - 4, 2, 8); // another shape, not only another colour
    });
    markFailure(u, run, color);
  };
  chart(parent, axis, {
    ...common, title: `How long each operation took${lost.includes(1) ? ". Red: refused or without an answer" : ""}`,
    label: "The latency of each operation over time.",
    height: 130, y: { distr: 3, range: [low, high] }, over: draw, ticks: powers,
    values: (t) => (t == null ? "" : t >= 1 ? `${t} s` : t >= 1e-3 ? `${Math.round(t * 1e3)} ms` : `${Math.round(t * 1e6)} µs`),
  });
}
