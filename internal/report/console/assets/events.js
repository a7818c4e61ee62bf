// What happened, the newest first. An action shows the command and the request that do the same; only those of the newest are open.

import { element } from "./dom.js";

export function events(list) {
  let newest = "";
  return (state) => {
    const all = state.events ?? [];
    if (all[0]?.at === newest) return;
    const known = all.findIndex((e) => e.at === newest);
    const fresh = known < 0 ? all : all.slice(0, known);
    if (known < 0) list.replaceChildren(); // it is another cluster
    newest = all[0]?.at ?? "";
    for (const event of fresh.toReversed()) {
      const item = document.createElement("li");
      element(item, "time", { datetime: event.at }, new Date(event.at).toLocaleTimeString());
      const body = element(item, "div");
      if (event.calls) {
        for (const older of list.querySelectorAll("details[open]")) older.open = false;
        const details = element(body, "details", { open: "" });
        element(details, "summary", {}, event.text);
        if (event.commands) element(details, "pre", { "aria-label": "The same in a shell" }, event.commands.join("\n"));
        element(details, "pre", { "aria-label": "The same by HTTP" }, event.calls.join("\n"));
      } else {
        element(body, "p", {}, event.text);
      }
      list.prepend(item);
    }
    while (list.children.length > all.length) list.lastChild.remove();
  };
}
