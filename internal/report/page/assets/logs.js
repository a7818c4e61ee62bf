// The logs of all processes, by time, with a filter.

import { counted, seconds } from "./data.js";

const page = 300; // lines that are shown at once

/** logs adds the part with the logs. follow is the time axis whose range it can show. */
export function logs(section, run, colors, follow) {
  if (!run.logs.length) return undefined;
  section.hidden = false;
  const sources = ["harness", "proxy", ...run.nodes.map((node) => node.id)].filter((name) => run.logs.some((line) => line.from === name));
  const form = section.appendChild(document.createElement("form"));
  form.className = "toolbar";
  const search = field(form, "Search", document.createElement("input"));
  search.type = "search";
  const source = field(form, "From", document.createElement("select"));
  for (const name of ["all", ...sources]) source.appendChild(document.createElement("option")).textContent = name;
  const level = field(form, "Level", document.createElement("select"));
  for (const name of ["info and above", "warnings and errors", "all"]) level.appendChild(document.createElement("option")).textContent = name;
  const range = field(form, "Only the time that the charts show", document.createElement("input"));
  range.type = "checkbox";
  const list = section.appendChild(document.createElement("ol"));
  list.className = "logs";
  list.tabIndex = 0;
  list.setAttribute("aria-label", "Lines of the logs");
  let shown = page;

  const wanted = (line) => {
    const serious = ["warn", "warning", "error", "fatal", "panic"].includes(line.level);
    return (source.value === "all" || line.from === source.value) &&
      (level.value === "all" || serious || (level.value !== "warnings and errors" && line.level !== "debug")) &&
      (!range.checked || (seconds(line.at) >= follow.from && seconds(line.at) <= follow.to)) &&
      (!search.value || line.text.toLowerCase().includes(search.value.toLowerCase()));
  };
  const fill = () => {
    const found = run.logs.filter(wanted), color = colors();
    list.replaceChildren(...found.slice(0, shown).map((line) => {
      const row = document.createElement("li"), from = document.createElement("b");
      from.textContent = line.from;
      const i = run.nodes.findIndex((node) => node.id === line.from);
      from.style.color = i < 0 ? color.soft : color.node(i);
      row.append(`${seconds(line.at).toFixed(3)} `, from, ` ${line.text}`);
      if (["warn", "warning", "error"].includes(line.level)) row.className = "warning";
      return row;
    }));
    if (!found.length) list.appendChild(document.createElement("li")).textContent = "No line matches.";
    if (found.length > shown) {
      const more = list.appendChild(document.createElement("li")).appendChild(document.createElement("button"));
      more.type = "button";
      more.textContent = `Show more: ${counted(found.length - shown, "line is", "lines are")} left`;
      more.addEventListener("click", () => {
        shown += 10 * page;
        fill();
      });
    }
  };
  const restart = () => {
    shown = page;
    fill();
  };
  form.addEventListener("input", restart);
  form.addEventListener("submit", (event) => event.preventDefault());
  follow.onChange(() => range.checked && restart());
  fill();
  if (run.focus) {
    const first = [...list.children].find((row) => Number.parseFloat(row.textContent) >= seconds(run.focus.from));
    list.scrollTop = first ? first.offsetTop - list.offsetTop : 0;
  }
  return { redraw: fill };
}

/** field adds an input with its label. */
function field(form, name, input) {
  const label = form.appendChild(document.createElement("label"));
  label.append(`${name} `, input);
  return input;
}
