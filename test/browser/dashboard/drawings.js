// What Grafana's panels look like. Each function returns what the chart of a panel needs, and its legend as [name, color].

import uPlot from "../../../internal/report/page/assets/uplot/uPlot.esm.js";
import { area } from "../../../internal/report/page/assets/chart.js";
import { ticks, units } from "./units.js";

/** named returns the colour of the report for a colour of Grafana. */
const named = (color, colors) => ({ green: colors.pass, yellow: colors.unknown, orange: colors.fault, red: colors.fail, gray: colors.soft })[color] ?? colors.node(0);

/** spans returns the times during which a series keeps a value, as [from, to, value]. There is one value per second. */
function spans(values) {
  const found = [];
  values.forEach((value, t) => {
    const last = found.at(-1);
    if (value === null) return;
    if (last?.[1] === t && last[2] === value) last[1]++;
    else found.push([t, t + 1, value]);
  });
  return found;
}

/** bands marks the times of events. */
export function bands(u, events, colors) {
  area(u, (ctx, box, x) => {
    for (const { color, series } of events) {
      ctx.fillStyle = named(color, colors);
      for (const [from, to] of series.flatMap(({ values }) => spans(values.map((value) => value && 1)))) {
        ctx.globalAlpha = 0.08;
        ctx.fillRect(x(from), box.top, x(to) - x(from), box.height);
        ctx.globalAlpha = 0.6;
        ctx.fillRect(x(from), box.top, 1, box.height);
      }
    }
  });
}

/** lines draws lines, steps, points, or stacked bars. */
export function lines(panel, series, colors) {
  const { unit, min, max, thresholds, custom } = panel.fieldConfig.defaults;
  const stacked = custom.drawStyle === "bars", limit = thresholds?.steps.find((step) => step.value != null)?.value;
  const rows = series.map(({ values }) => values);
  const sums = rows.map((_, i) => rows[0].map((_, t) => (rows[i][t] ? rows.slice(0, i + 1).reduce((sum, row) => sum + row[t], 0) : null)));
  const names = series.map(({ name }) => name).sort(), color = ({ name }) => colors.node(names.indexOf(name)); // in the order of the names, as Grafana does
  const shown = (stacked ? sums : rows).map((values, i) => ({ values, color: color(series[i]) }));
  if (stacked) shown.reverse(); // the higher bars are behind the lower ones
  const all = shown.flatMap(({ values }) => values.filter((value) => value !== null));
  const low = min ?? Math.min(...all), high = max ?? Math.max(custom.axisSoftMax ?? 0, ...all.map((value) => 1.05 * value));
  const paths = {
    bars: uPlot.paths.bars({ size: [0.9], align: 1 }),
    points: () => null,
  }[custom.drawStyle] ?? (custom.lineInterpolation === "stepAfter" ? uPlot.paths.stepped({ align: 1 }) : undefined);
  return {
    y: { range: [low, high > low ? high : low + 1] }, values: units[unit], ticks: ticks(unit, high),
    series: shown.map(({ color }) => ({
      stroke: color, width: stacked ? 0 : 1.5, fill: stacked ? color : undefined, paths,
      points: custom.drawStyle ? { show: custom.drawStyle === "points", size: 6, fill: color } : { filter: isolated },
    })),
    data: () => [rows[0]?.map((_, t) => t) ?? [], ...shown.map(({ values }) => values)],
    under: (u) => limit !== undefined && area(u, (ctx, box) => {
      ctx.fillStyle = colors.fail;
      ctx.fillRect(box.left, u.valToPos(limit, "y") + box.top, box.width, 1);
    }),
    legend: series.map((one) => [one.name, color(one)]),
  };
}

/** isolated returns the values without neighbours. A line does not show them. */
const isolated = (u, i, show) => (show ? null : u.data[i].flatMap((value, t, all) => (value !== null && all[t - 1] == null && all[t + 1] == null ? [t] : [])));

/** cells draws rows of coloured cells above each other. Each cell is [from, to, color, alpha]. */
const cells = (rows) => (u) => area(u, (ctx, box, x) => {
  const height = box.height / rows.length;
  rows.forEach((row, i) => {
    const top = box.top + box.height - (i + 1) * height;
    for (const [from, to, color, alpha] of row) {
      ctx.fillStyle = color;
      ctx.globalAlpha = alpha;
      ctx.fillRect(x(from), top + 0.05 * height, x(to) - x(from), 0.9 * height);
    }
  });
});

/** lanes draws a lane for each series, with its states. */
export function lanes(panel, series, colors) {
  const states = panel.fieldConfig.defaults.mappings[0].options, upwards = series.toReversed();
  return {
    y: { range: [0, series.length] }, ticks: series.map((_, i) => i + 0.5), values: (at) => upwards[at - 0.5].name,
    over: cells(upwards.map(({ values }) => spans(values).map(([from, to, value]) => [from, to, named(states[value].color, colors), 0.8]))),
    legend: Object.values(states).map(({ text, color }) => [text, named(color, colors)]),
  };
}

/** heat draws how many observations were in each bucket of a histogram. */
export function heat(panel, series, colors) {
  const buckets = series.toSorted((a, b) => limit(a) - limit(b)), every = Math.ceil(buckets.length / 8);
  const counts = buckets.map(({ values }, i) => values.map((value, t) => value - (buckets[i - 1]?.values[t] ?? 0)));
  const most = Math.max(...counts.flat());
  return {
    y: { range: [0, buckets.length] }, ticks: buckets.map((_, i) => i + 1).filter((i) => i % every === 0 && i < buckets.length),
    values: (i) => units[panel.fieldConfig.defaults.unit](limit(buckets[i - 1])),
    over: cells(counts.map((row) => row.flatMap((count, t) => (count > 1e-9 ? [[t, t + 1, colors.fault, 0.15 + (0.85 * count) / most]] : [])))),
    legend: [],
  };
}

/** limit returns the upper end of a bucket. */
const limit = ({ labels }) => (labels.le === "+Inf" ? Infinity : Number(labels.le));
