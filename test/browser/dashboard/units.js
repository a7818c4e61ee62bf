// How Grafana writes the values of each unit.

/** scaled writes a value in the largest unit that it fills. Each unit is [size, name]. */
const scaled = (...units) => (value) => {
  const [size, name] = units.findLast(([size]) => (Math.abs(value) || 1) >= size) ?? units[0];
  return `${Number((value / size).toPrecision(3))}${name}`;
};
const counts = (name) => scaled(...["", "K", "M", "B"].map((prefix, i) => [1000 ** i, `${prefix} ${name}`]));
const bytes = (name) => scaled(...["", "Ki", "Mi", "Gi", "Ti"].map((prefix, i) => [1024 ** i, ` ${prefix}${name}`]));

export const units = {
  none: String,
  short: scaled([1, ""], [1e3, " K"], [1e6, " Mil"], [1e9, " Bil"]),
  percentunit: scaled([0.01, "%"]),
  s: scaled([1e-9, " ns"], [1e-6, " µs"], [1e-3, " ms"], [1, " s"], [60, " mins"], [3600, " hours"]),
  "count:/s": counts("/s"),
  reqps: counts("req/s"),
  bytes: bytes("B"),
  binBps: bytes("B/s"),
};

/** ticks returns where the axis of a unit has numbers, if they are not those of the chart: bytes have powers of two. */
export function ticks(unit, high) {
  if (unit !== "bytes" && unit !== "binBps") return undefined;
  const step = 2 ** Math.ceil(Math.log2(high / 5));
  return Array.from({ length: Math.floor(high / step) + 1 }, (_, i) => i * step);
}
