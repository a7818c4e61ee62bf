// The scripts of the report. They read the run from the page and draw it. Everything that can be said without a chart is HTML already.

import { bars } from "./bars.js";
import { unpack } from "./data.js";
import { logs } from "./logs.js";
import { messages } from "./messages.js";
import { currentColors, onThemeChange } from "./theme.js";
import { timeline } from "./timeline.js";

const run = await unpack(document.getElementById("data").textContent);
let colors = currentColors();
const axis = timeline(document.getElementById("timeline"), run, () => colors);
const parts = [
  axis,
  messages(document.getElementById("messages"), run, () => colors),
  logs(document.getElementById("logs"), run, () => colors, axis),
];
onThemeChange(() => {
  colors = currentColors();
  parts.forEach((part) => part?.redraw());
});
bars(document.querySelectorAll(".bars li"));
document.documentElement.dataset.ready = "true"; // for tests
