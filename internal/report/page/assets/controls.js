// What charts with one time axis have in common: buttons, a line of text, and keys.

import { listenToKeys } from "./axis.js";

/**
 * controls adds a toolbar and a place for charts to a section. buttons has further buttons, as [name, action]. It returns the place, and
 * the line of text in the toolbar.
 */
export function controls(section, axis, buttons, hint) {
  const bar = section.appendChild(document.createElement("div"));
  bar.className = "toolbar";
  for (const [name, act] of [["Whole run", () => axis.show(...axis.whole)], ...buttons, ["Zoom in", () => axis.zoom(2)], ["Zoom out", () => axis.zoom(0.5)]]) {
    const button = bar.appendChild(document.createElement("button"));
    button.type = "button";
    button.textContent = name;
    button.addEventListener("click", act);
  }
  const line = bar.appendChild(document.createElement("p"));
  line.textContent = hint;

  const place = section.appendChild(document.createElement("div"));
  place.className = "charts";
  place.tabIndex = 0;
  place.setAttribute("role", "group");
  place.setAttribute("aria-label", "Charts. Arrow keys move, plus and minus zoom, 0 returns to the first view.");
  listenToKeys(place, axis);
  return { place, line };
}
