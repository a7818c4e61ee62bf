// The bars below the operations that contradict each other: from the call to the answer, on one scale.

/** bars adds one to each item of a list, and a time axis below the list. */
export function bars(items) {
  if (!items.length) return;
  const times = [...items].map((item) => [Number(item.dataset.from), Number(item.dataset.to)]);
  const first = Math.min(...times.map(([from]) => from)), last = Math.max(...times.map(([, to]) => to)), width = last - first || 1;
  items.forEach((item, i) => {
    const bar = item.appendChild(document.createElement("span")), [from, to] = times[i];
    bar.style.marginLeft = `min(${(100 * (from - first)) / width}%, 100% - 3px)`;
    bar.style.width = `${(100 * (to - from)) / width}%`;
  });
  const scale = document.createElement("p");
  scale.className = "scale";
  for (const share of [0, 0.5, 1]) scale.appendChild(document.createElement("span")).textContent = `${(first + share * width).toFixed(3)} s`;
  items[0].parentElement.after(scale);
}
