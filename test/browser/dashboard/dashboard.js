// Draws one of Grafana's dashboards with the charts of the report: index.html?elections. Each panel shows a recorded answer of Prometheus.

import { TimeAxis } from "../../../internal/report/page/assets/axis.js";
import { chart } from "../../../internal/report/page/assets/chart.js";
import { currentColors } from "../../../internal/report/page/assets/theme.js";
import { bands, heat, lanes, lines } from "./drawings.js";

const read = async (address) => (await fetch(address)).json();
const [dashboard, answers] = await Promise.all([read(`/deploy/grafana/dashboards/${location.search.slice(1)}.json`), read("/answers.json")]);
const times = Object.values(answers).flatMap((answer) => answer.flatMap((series) => [series.times[0], series.times.at(-1)]));
const start = Math.min(...times), length = Math.max(...times) - start + 1; // a value stays for a second
const axis = new TimeAxis([0, length], [0, length]), colors = currentColors();

/** answer returns the series that a query got: their names, and a value or null for each second. */
function answer(expr, legend) {
  return (answers[expr] ?? []).map((series) => {
    const values = Array(length).fill(null);
    series.times.forEach((time, i) => { values[time - start] = series.values[i]; });
    return { name: legend.replace(/{{\s*(\w+)\s*}}/g, (_, label) => series.labels[label] ?? ""), labels: series.labels, values };
  });
}

const events = dashboard.annotations.list.map((a) => ({ color: a.iconColor, series: answer(a.expr, a.titleFormat) }));

function add(parent, tag, text, className = "") {
  const element = parent.appendChild(document.createElement(tag));
  element.textContent = text;
  element.className = className;
  return element;
}

/** pixels returns what is drawn in the area of the series. It reads a copy, because reading the chart itself makes it slow. */
function pixels({ ctx: { canvas }, bbox: { left, top, width, height } }) {
  const copy = new OffscreenCanvas(Math.max(1, width), height + 2).getContext("2d", { willReadFrequently: true });
  copy.drawImage(canvas, -left, -top);
  return new Uint32Array(copy.getImageData(0, 0, copy.canvas.width, copy.canvas.height).data.buffer);
}

/** draw adds a panel to its row. */
function draw(row, panel) {
  const element = add(row, "section", "", "panel"), { x, w, h } = panel.gridPos;
  element.style.gridColumn = `${x + 1} / span ${w}`;
  add(element, "h3", panel.title);
  add(element, "small", panel.description);
  const series = panel.targets.flatMap((target) => answer(target.expr, target.legendFormat));
  element.dataset.drawn = panel.fieldConfig.defaults.noValue?.startsWith("None") ?? false;
  if (!series.length) return add(element, "p", panel.fieldConfig.defaults.noValue ?? "No data", "empty");
  if (panel.type === "stat") {
    element.dataset.drawn = true;
    return add(element, "p", series[0].values.findLast((value) => value !== null), "number");
  }
  const { legend, under, over, ...drawing } = { timeseries: lines, "state-timeline": lanes, heatmap: heat }[panel.type](panel, series, colors);
  let before; // the panel is drawn if the series change the picture
  chart(element, axis, {
    title: panel.title, label: panel.title, height: 38 * h - 110, gutter: 64, colors: () => colors, ...drawing,
    under: (u) => {
      bands(u, events, colors);
      under?.(u);
      before = pixels(u);
    },
    over: (u) => {
      over?.(u);
      element.dataset.drawn = pixels(u).some((value, i) => value !== before[i]);
    },
  });
  const list = add(element, "ul", "", "legend");
  for (const [name, color] of legend) add(list, "li", name).style.setProperty("--series", color);
}

const main = document.querySelector("main"), header = add(main, "header", "");
add(header, "h1", dashboard.title);
add(header, "p", dashboard.description.replace(/ Code generated.*/, ""));
let row;
for (const panel of dashboard.panels) {
  if (panel.type === "row") {
    row = add(main, "div", "", "row");
    add(row, "h2", panel.title);
    panel.panels?.forEach((inner) => draw(row, inner)); // the row is collapsed until a reader opens it
  } else draw(row, panel);
}
document.documentElement.dataset.ready = "true";
