// What is wrong, in words, each with a button that mends it.

import { element, once, set } from "./dom.js";

const names = { restart: "Restart", resume: "Resume", heal: "Heal", add: "Add" };

export function story(top, headline, list, request) {
  let shown = "";
  return (state) => {
    set(top, { class: state.tone });
    set(headline, {}, state.headline);
    document.title = state.headline;
    const problems = JSON.stringify(state.problems);
    if (problems === shown) return;
    shown = problems;
    const focused = list.contains(document.activeElement);
    list.replaceChildren();
    for (const { text, remedy } of state.problems ?? []) {
      const item = element(list, "li");
      element(item, "span", {}, text);
      if (!remedy) continue;
      const button = element(item, "button", { type: "button", "aria-label": `${names[remedy.do]}: ${text}` }, names[remedy.do]);
      button.addEventListener("click", once(button, () => request(remedy)));
    }
    if (focused) {
      headline.tabIndex = -1;
      (list.querySelector("button") ?? headline).focus();
    }
  };
}
