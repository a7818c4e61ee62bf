// Raft in six steps. Each step does something to the cluster, says what to look at, and undoes it.

import { element, once, set } from "./dom.js";

const leader = (state) => state.nodes.find((node) => node.role === "leader")?.id;
const follower = (state) => state.nodes.find((node) => node.role === "follower")?.id;

// who chooses a node. act, look and undo get its name. undo has a label, actions, and what they have changed.
const steps = [
  {
    title: "An election",
    text: "A follower that receives nothing from a leader for a while becomes a candidate: it starts a new term and asks the others for their votes. With the votes of a majority it leads. Here, the leader asks another node to start an election at once.",
    who: follower,
    act: (id) => [`Make ${id} the leader`, [{ do: "transfer", node: id }]],
    look: (id) => `The term of every node has grown, and ${id} leads. A term has at most one leader, because each node has one vote in it.`,
  },
  {
    title: "Replication",
    text: "The leader sends every write to the other nodes. As soon as a majority has stored it, it is committed. So one slow node does not delay the clients.",
    who: follower,
    act: (id) => [`Pause ${id}`, [{ do: "pause", node: id }]],
    look: (id) => `The number after “committed” grows on the other nodes and stands still on ${id}. The clients notice nothing.`,
    undo: (id) => [`Resume ${id}`, [{ do: "resume", node: id }], `The leader sends ${id} what it has missed.`],
  },
  {
    title: "A lost leader",
    text: "If the leader fails, clients cannot write until the others have elected a new one. Only a node that has all committed entries can win. So no confirmed write is lost.",
    who: leader,
    act: (id) => [`Kill ${id}, the leader`, [{ do: "kill", node: id }]],
    look: () => "Another node leads in a higher term. The clients had to wait for it: there is a gap in their bars.",
    undo: (id) => [`Restart ${id}`, [{ do: "restart", node: id }], `${id} returns as a follower. The new leader stays.`],
  },
  {
    title: "A partition",
    text: "A leader that reaches no other node cannot know whether the others have elected a new one. This is no danger: without a majority it cannot commit anything.",
    who: leader,
    act: (id) => [`Isolate ${id}, the leader`, [{ do: "isolate", node: id }]],
    look: (id) => `For a moment two nodes lead, in different terms. What ${id} has committed stands still. It soon stops leading, because no majority answers.`,
    undo: (id) => [`Reconnect ${id}`, [{ do: "heal", node: id }], `${id} follows the new leader. Entries that only ${id} had are replaced.`],
  },
  {
    title: "Figure 8",
    text: "An entry of an old term can be on a majority of the nodes and still be replaced. Figure 8 of the Raft paper shows how. So a new leader first writes an empty entry of its own term. Once that one is committed, everything before it is safe. To see it, we stop the clients and change the leader.",
    who: follower,
    act: (id) => [`Stop the clients and make ${id} the leader`, [{ do: "stop-load" }, { do: "transfer", node: id }]],
    look: () => "The number after “committed” has grown by one, although no client writes: this is the empty entry. The scenario “figure-8” shows the danger itself, on another cluster.",
    undo: () => ["Start the clients", [{ do: "start-load" }], "The clients write again."],
  },
  {
    title: "A snapshot",
    text: "A log would grow for ever. So each node saves its data as a snapshot now and then, and removes old entries that it contains.",
    who: follower,
    act: (id) => [`Let ${id} take a snapshot`, [{ do: "snapshot", node: id }]],
    look: (id) => `“What happened” says how far the snapshot of ${id} goes. The last 1,000 entries before it stay in the log for slow nodes. A node that needs an older one gets a snapshot instead.`,
  },
];

export function tour(place, request) {
  let number = 0, id, phase = "before", latest; // then "done" and "undone"
  let busy = false; // an action is under way
  const title = element(place, "h3"), text = element(place, "p");
  const main = element(place, "button", { type: "button", class: "main" });
  const look = element(place, "p", { class: "look", role: "status" });
  const bar = element(place, "div", { class: "steps" });
  const back = element(bar, "button", { type: "button" }, "Back"), next = element(bar, "button", { type: "button" }, "Next");

  const show = () => {
    if (busy) return; // id must stay the node of this action
    const step = steps[number];
    if (phase === "before") id = step.who(latest);
    set(title, {}, `${number + 1} of ${steps.length}: ${step.title}`);
    set(text, {}, step.text);
    const label = phase === "before" ? (id ? step.act(id)[0] : "Wait for a leader …") : phase === "done" && step.undo ? step.undo(id)[0] : "Done";
    set(main, { "aria-disabled": (phase === "before" && !id) || label === "Done" ? "true" : null }, label);
    const words = phase === "before" ? "" : phase === "done" ? step.look(id) : step.undo(id)[2];
    if (look.textContent !== words) look.textContent = words;
    set(back, { "aria-disabled": number ? null : "true" });
    set(next, { "aria-disabled": number + 1 < steps.length ? null : "true" });
  };
  /** run carries out actions until one fails, and returns whether all have succeeded. */
  const run = async (actions) => {
    for (const action of actions) if (await request(action)) return false;
    return true;
  };
  const advance = async () => {
    const step = steps[number];
    if (phase === "before" && await run(step.act(id)[1])) phase = "done";
    else if (phase === "done" && step.undo && await run(step.undo(id)[1])) phase = "undone";
  };
  const go = (by) => async () => {
    if (phase === "done" && steps[number].undo) await run(steps[number].undo(id)[1]); // leave nothing broken
    number += by;
    phase = "before";
  };
  const onClick = (button, act) => button.addEventListener("click", once(button, async () => {
    if (busy) return;
    busy = true;
    await act();
    busy = false;
    show();
  }));
  onClick(main, advance);
  onClick(back, go(-1));
  onClick(next, go(1));
  return (state) => {
    if (!state.facts?.includes("applied")) return; // no Raft to explain
    latest = state;
    show();
  };
}
