// The console. The server sends the whole state four times a second, and each part of the page shows its share of it.

import { act, listen } from "./api.js";
import { once, set } from "./dom.js";
import { events } from "./events.js";
import { links } from "./links.js";
import { nodes } from "./nodes.js";
import { scenarios, watched } from "./scenarios.js";
import { story } from "./story.js";
import { tour } from "./tour.js";

const byID = (id) => document.getElementById(id);

/** request carries out an action. It shows and returns why that failed, or "". */
async function request(action) {
  const failed = byID("failed");
  const error = await act(action);
  failed.hidden = !error;
  failed.textContent = error;
  return error;
}

const ofScenario = location.search === "?scenario"; // the page shows the nodes of a scenario
let spare = ""; // a node that can be added

const parts = [
  story(byID("top"), byID("headline"), byID("problems"), request),
  nodes(byID("nodes"), request),
  links(byID("links"), () => new FormData(byID("fault")).get("fault"), request),
  events(byID("events")),
  ...(ofScenario ? [watched(byID("watched"), byID("file"), request)] : [tour(byID("tour"), request), scenarios(byID("scenarios"), request)]),
  offer,
  figures,
];

/** figures shows the election churn, and what the lanes mean. */
function figures({ churn_text: churn, facts }) {
  byID("legend").textContent = `${facts?.includes("leader") ? "Thick: leader. Thin: follower. Brown: candidate." : "Line: running."} Dotted: down or paused.`;
  byID("churn").hidden = !churn;
  if (churn) set(byID("churn"), {}, `Election churn: ${churn}.`);
}

/** offer shows what this system says and can do. */
function offer(state) {
  for (const part of document.querySelectorAll("[data-needs]")) part.hidden = !state.actions.includes(part.dataset.needs);
  byID("tour").hidden ||= !state.facts?.includes("applied"); // it explains what Raft nodes show
  byID("nodes").className = ["transfer", "kill"].find((action) => state.actions.includes(action)) ?? "none"; // the space for buttons
  document.body.classList.toggle("empty", !state.nodes.length);
  byID("links").parentElement.hidden = !state.links && !state.actions.includes("cut");
  byID("hidden").textContent = state.hidden;
  spare = state.spare;
  byID("spare").parentElement.hidden = !spare;
  set(byID("spare"), { "data-do": "add" }, `Add ${spare}`);
}

byID("tour").open = location.search === "?tour";
byID("spare").addEventListener("click", once(byID("spare"), () => request({ do: "add", node: spare })));
byID("heal").addEventListener("click", once(byID("heal"), () => request({ do: "heal" })));

listen(ofScenario ? "api/scenario/events" : "api/events", (state) => {
  parts.forEach((show) => show(state));
  document.documentElement.dataset.ready = "true"; // for tests
}, (problem) => {
  const lost = byID("lost");
  if (lost.textContent !== problem) lost.textContent = problem;
  lost.hidden = !problem;
  document.body.classList.toggle("stale", Boolean(problem));
});
