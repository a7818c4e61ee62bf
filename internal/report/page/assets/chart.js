// A chart on the shared time axis.

import uPlot from "./uplot/uPlot.esm.js";
import { listenToTouch, listenToWheel } from "./axis.js";
import { formatTime } from "./data.js";

export const font = "11px system-ui, sans-serif";

/**
 * chart adds a chart to an element.
 *
 * - title, label: what it shows, and the same in a sentence for those who cannot see it
 * - height: without the axis; gutter: the width of the axis on the left, the same for charts below each other
 * - colors: returns the current colours
 * - y: the scale of uPlot; values: formats its ticks, or null for none; ticks: where they are, or undefined for round numbers
 * - series, data(axis): as in uPlot; data is computed again for each range
 * - under, over(plot): draw below and above the series
 */
export function chart(parent, axis, { title, label, height, gutter = 52, colors, y, values, ticks, series = [], data = () => [], under, over }) {
  const figure = parent.appendChild(document.createElement("figure"));
  figure.appendChild(document.createElement("figcaption")).textContent = title;
  const place = figure.appendChild(document.createElement("div"));
  place.setAttribute("role", "img");
  place.setAttribute("aria-label", label);

  const withTimes = () => {
    const columns = data(axis);
    return columns.length ? columns : [[axis.from, axis.to], [null, null]];
  };
  const plot = new uPlot({
    width: place.clientWidth, height: height + 30, legend: { show: false }, padding: [8, 10, 0, 0],
    scales: { x: { time: false, range: () => [axis.from, axis.to] }, y },
    series: [{}, ...(series.length ? series : [{ show: false }])],
    axes: [
      { size: 22, font, stroke: () => colors().soft, grid: { stroke: () => colors().line, width: 1 }, ticks: { show: false }, gap: 4, space: 70, values: (_, ticks) => ticks.map((t) => formatTime(t, axis.width)) },
      { size: gutter, font, stroke: () => colors().soft, grid: { show: Boolean(values), stroke: () => colors().line, width: 1 }, ticks: { show: false }, gap: 6, space: 28, values: (_, at) => at.map(values ?? (() => "")), ...(ticks && { splits: () => ticks, filter: (_, at) => at }) },
    ],
    cursor: {
      sync: { key: axis.name, setSeries: false }, points: { show: false }, y: false, drag: { x: true, y: false, setScale: false },
      bind: { dblclick: () => () => axis.reset() },
    },
    hooks: {
      drawAxes: under ? [under] : [],
      draw: over ? [over] : [],
      setSelect: [(u) => {
        if (u.select.width < 4) return;
        const [from, to] = [u.select.left, u.select.left + u.select.width].map((x) => u.posToVal(x, "x"));
        u.setSelect({ left: 0, width: 0, top: 0, height: 0 }, false);
        axis.show(from, to);
      }],
    },
  }, withTimes(), place);

  listenToWheel(plot.over, axis);
  listenToTouch(plot.over, axis);
  axis.onChange(() => plot.setData(withTimes()));
  new ResizeObserver(() => {
    if (place.clientWidth && place.clientWidth !== plot.width) plot.setSize({ width: place.clientWidth, height: height + 30 });
  }).observe(place);
  return plot;
}

/** area runs a drawing clipped to the area of the series, in CSS pixels. x converts a time. */
export function area(u, draw) {
  const { ctx, bbox } = u, ratio = devicePixelRatio;
  ctx.save();
  ctx.beginPath();
  ctx.rect(bbox.left, bbox.top, bbox.width, bbox.height);
  ctx.clip();
  ctx.scale(ratio, ratio);
  ctx.font = font;
  ctx.textAlign = "left";
  const box = { left: bbox.left / ratio, top: bbox.top / ratio, width: bbox.width / ratio, height: bbox.height / ratio };
  const { min, max } = u.scales.x;
  draw(ctx, box, (t) => box.left + ((t - min) / (max - min)) * box.width);
  ctx.restore();
}
