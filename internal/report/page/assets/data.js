// The run's data. In the scripts, all times are seconds since the clients began.

/** unpack decodes what the page contains: JSON, compressed by gzip, in base64. */
export async function unpack(text) {
  const binary = atob(text.trim()), bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
  const run = await new Response(stream).json();
  for (const list of ["course", "faults", "nodes", "operations", "messages", "logs"]) run[list] ??= [];
  return run;
}

/** seconds converts the nanoseconds of the data. */
export const seconds = (nanoseconds) => nanoseconds / 1e9;

/** counted returns a number with the words that agree with it, as in "1 entry" and "2 entries". */
export const counted = (n, one, many) => `${n} ${n === 1 ? one : many}`;

/** lastBefore returns the index of the last item whose time is at most t, or -1. The items are sorted by that time. */
export function lastBefore(items, t, time) {
  let low = 0, high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (time(items[middle]) <= t) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** formatTime returns a time with as many digits as a range of that width needs. */
export function formatTime(t, width = 10) {
  const digits = Math.min(6, Math.max(1, 2 - Math.floor(Math.log10(width))));
  return `${t.toFixed(digits)} s`;
}
