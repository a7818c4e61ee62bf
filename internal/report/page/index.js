// The index is sorted and filtered by its style. This adds a search, and gives keyboards and screen readers the order that is shown.

const form = /** @type {HTMLFormElement} */ (document.querySelector("form"));
const search = /** @type {HTMLInputElement} */ (form.querySelector("[type=search]"));
const rows = /** @type {HTMLTableRowElement[]} */ ([...form.querySelectorAll("tbody tr[id]")]);

search.hidden = false;
search.addEventListener("input", () => {
  const words = search.value.toLowerCase().split(/\s+/);
  for (const row of rows) {
    const text = [...row.querySelectorAll(".name, .words")].map((cell) => cell.textContent).join(" ").toLowerCase();
    row.hidden = !words.every((word) => text.includes(word));
  }
  for (const section of form.querySelectorAll("tbody")) section.hidden = !section.querySelector("tr[id]:not([hidden])");
});

form.addEventListener("submit", (event) => event.preventDefault());
form.querySelector("thead")?.addEventListener("change", () => {
  const ranked = rows.map((row) => ({ row, rank: Number(getComputedStyle(row).order) }));
  for (const { row } of ranked.sort((a, b) => a.rank - b.rank)) row.parentElement?.append(row);
});
