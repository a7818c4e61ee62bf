// Scenarios: the page of the cluster starts them, and a page of their own shows their nodes and their file while they run.

import { element, once, set } from "./dom.js";

/** link adds a link to another view of this page. The token stays in the fragment. */
const link = (parent, search, text) => element(parent, "a", { href: `./${search}${location.hash}` }, text);

/** course shows the current step of a run, and later where its report is. */
function course(place, request) {
  const step = element(place, "p", { class: "step" });
  element(step, "span", {}, "Step:");
  const now = element(step, "span"), stop = element(step, "button", { type: "button", "data-do": "stop-scenario" }, "Stop");
  stop.addEventListener("click", once(stop, () => request({ do: "stop-scenario" })));
  const end = element(place, "p");
  const report = element(end, "a", { target: "_blank", rel: "noopener" }, "Open the report");
  element(end, "span", {}, " It is also on disk: ");
  const path = element(end, "code");
  return (run) => {
    step.hidden = !run?.now;
    end.hidden = !run?.link;
    if (run?.now) set(now, { class: run.line ? "code" : null }, run.now);
    if (!run?.link) return;
    set(report, { href: run.link });
    set(path, {}, run.report);
  };
}

/** scenarios offers the scenarios that fit the cluster's system, and says how the last one ended. */
export function scenarios(place, request) {
  element(place, "p", {}, "A scenario starts nodes of its own, does something to them step by step, and checks that clients lost nothing. Your cluster is not touched.");
  const form = element(place, "div", { class: "choice" });
  element(form, "label", { for: "scenario" }, "Scenario");
  const choice = element(form, "select", { id: "scenario", "aria-describedby": "about" });
  const start = element(form, "button", { type: "button", class: "main", "data-do": "start-scenario" }, "Run");
  const about = element(place, "p", { id: "about" });
  const last = element(place, "div", { class: "run" });
  const words = element(last, "p", { role: "status" }), watch = element(last, "p");
  link(watch, "?scenario", "See its nodes");
  const show = course(last, request);
  let offered = "";
  const fill = (all) => {
    choice.replaceChildren();
    const planted = document.createElement("optgroup");
    planted.label = "With a planted bug, which must be found";
    for (const { name, planted: bug } of all) element(bug ? planted : choice, "option", {}, name);
    if (planted.children.length) choice.append(planted);
  };
  start.addEventListener("click", once(start, async () => {
    if (!await request({ do: "start-scenario", scenario: choice.value })) watch.firstChild.click();
  }));
  return ({ scenarios: all = [], run }) => {
    const names = all.map((s) => s.name).join();
    if (names !== offered) fill(all);
    offered = names;
    set(about, {}, `${all.find((s) => s.name === choice.value)?.text}.`);
    last.hidden = !run;
    if (!run) return;
    set(last, { class: `run ${run.verdict ?? "none"}` });
    set(words, {}, run.story ?? `${run.name} runs.`);
    show(run);
  };
}

/** watched shows what a scenario does, on the page of its nodes. */
export function watched(place, file, request) {
  const about = element(place, "p"), name = element(about, "b"), text = element(about, "span"), show = course(place, request);
  const shell = element(place, "details");
  element(shell, "summary", {}, "The same from a terminal");
  const command = element(shell, "pre"), call = element(shell, "pre");
  link(element(place, "p"), "", "Back to your cluster");
  let shown = "";
  return ({ run }) => {
    set(name, {}, run?.name);
    set(text, {}, run ? `: ${run.text}` : "Start one on the page of your cluster.");
    show(run);
    shell.hidden = file.parentElement.hidden = !run;
    if (!run) return;
    for (const now of document.querySelectorAll("h2 small")) now.hidden = !run.now;
    set(command, {}, run.commands.join("\n"));
    set(call, {}, run.calls.join("\n"));
    if (run.file !== shown) {
      file.replaceChildren();
      for (const line of run.file.trimEnd().split("\n")) element(file, "span", {}, `${line}\n`);
      shown = run.file;
    }
    [...file.children].forEach((line, i) => set(line, { "aria-current": i + 1 === run.line ? "step" : null }));
  };
}
