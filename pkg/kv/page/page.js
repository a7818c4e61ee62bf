
"use strict";
const period = 1000;
let answered = Date.now();

// morph makes a part of the page equal to a new one, and leaves alone what is the same.
function morph(old, next) {
  if (old.nodeName !== next.nodeName) return old.replaceWith(next);
  if (!old.attributes) {
    if (old.data !== next.data) old.data = next.data;
    return;
  }
  for (const { name } of [...old.attributes]) if (!next.hasAttribute(name)) old.removeAttribute(name);
  for (const { name, value } of next.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  const before = [...old.childNodes], after = [...next.childNodes];
  after.forEach((child, i) => before[i] ? morph(before[i], child) : old.append(child));
  before.slice(after.length).forEach((child) => child.remove());
}

async function refresh() {
  const lost = document.getElementById("lost");
  const patience = 5000 + Number(document.querySelector("main").dataset.waitMs); // the node first waits for its peers
  try {
    const response = await fetch("/", { headers: { Accept: "text/html" }, signal: AbortSignal.timeout(patience) });
    const next = new DOMParser().parseFromString(await response.text(), "text/html");
    // An updated node has another style, which the policy of this page does not allow. An answer without any is not from a node.
    if (next.querySelector("style").textContent !== document.querySelector("style").textContent) location.reload();
    for (const part of ["title", "link", "main"]) morph(document.querySelector(part), next.querySelector(part));
    answered = Date.now();
    lost.hidden = true;
  } catch {
    lost.textContent = `This node has not answered for ${Math.round((Date.now() - answered) / 1000)} s. Below is what it said before.`;
    lost.hidden = false;
    document.title = "No answer";
  }
}

// A hidden page sends no requests.
(async () => {
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, period));
    if (!document.hidden) await refresh();
  }
})();
