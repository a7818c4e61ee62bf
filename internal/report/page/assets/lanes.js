// The lanes: the faults, and for each node its role, its term, and the faults that touched it.

import { area, chart, font } from "./chart.js";
import { counted, seconds } from "./data.js";

const height = 28; // of a lane

/** packed gives each fault the first row in which it overlaps no other one. */
function packed(faults) {
  const ends = [];
  return faults.map((fault) => {
    let row = ends.findIndex((end) => end <= fault.from);
    if (row < 0) row = ends.length < 4 ? ends.length : 3;
    ends[row] = fault.to;
    return { fault, row };
  });
}

/** text writes between two places if there is space, and shortens the words if they are too long. */
function text(ctx, words, left, right, middle, color) {
  const from = Math.max(left, 0) + 5, space = right - from - 4;
  if (space < 12) return;
  let shown = words;
  while (shown && ctx.measureText(shown + (shown === words ? "" : "…")).width > space) shown = shown.slice(0, -1);
  if (shown.length < Math.min(3, words.length)) return;
  ctx.fillStyle = color;
  ctx.fillText(shown === words ? shown : `${shown}…`, from, middle);
}

/** shadeFaults shades the times of all faults, in any chart. */
export function shadeFaults(u, run, color) {
  area(u, (ctx, box, x) => {
    ctx.fillStyle = color.fault;
    ctx.globalAlpha = 0.09;
    for (const f of run.faults) ctx.fillRect(x(seconds(f.from)), box.top, Math.max(1, x(seconds(f.to)) - x(seconds(f.from))), box.height);
  });
}

/** beside writes into a bar, or to the right or left of it if the words do not fit. free is where the space at its left begins, next where that at its right ends. It returns where the words or the bar end. */
function beside(ctx, words, [left, right], free, next, middle, color) {
  const width = ctx.measureText(words).width + 10;
  if (width > right - left && width <= next - right) {
    text(ctx, words, right, next, middle, color.fault);
    return right + width;
  }
  if (width > right - left && width <= left - free) text(ctx, words, left - width, left, middle, color.fault);
  else text(ctx, words, left, right, middle, color.paper);
  return right;
}

const failureOf = (run) => run.course.find((moment) => moment.kind === "failure");

/** nameFailure says what the line of markFailure means, on the side of it that has more space. */
function nameFailure(ctx, box, at, words, middle, color) {
  const end = box.left + box.width;
  if (at < box.left || at > end) return;
  if (end - at >= at - box.left) text(ctx, words, at, end, middle, color.fail);
  else text(ctx, words, Math.max(box.left, at - ctx.measureText(words).width - 10), at, middle, color.fail);
}

/** markFailure draws a line at the moment of the failure, in any chart. */
export function markFailure(u, run, color) {
  const failure = failureOf(run);
  if (!failure) return;
  area(u, (ctx, box, x) => {
    ctx.fillStyle = color.fail;
    ctx.fillRect(x(seconds(failure.at)) - 1, box.top, 2, box.height);
  });
}

/** lanes adds the chart. */
export function lanes(parent, axis, run, colors) {
  const failure = failureOf(run), above = failure ? 1 : 0; // the first row names the red line
  const faults = packed([...run.faults, ...(run.skips ?? [])].sort((a, b) => a.from - b.from)).map(({ fault, row }) => ({ fault, row: row + above }));
  const rows = Math.max(above, ...faults.map(({ row }) => row + 1));
  const count = rows + run.nodes.length;

  const drawNames = (u) => {
    const { ctx } = u, ratio = devicePixelRatio, color = colors();
    ctx.save();
    ctx.scale(ratio, ratio);
    ctx.textAlign = "right";
    ctx.textBaseline = "middle";
    const name = (words, row, fill) => {
      ctx.fillStyle = fill;
      ctx.fillText(words, u.bbox.left / ratio - 8, u.bbox.top / ratio + (row + 0.5) * height, u.bbox.left / ratio - 8); // a long name is condensed
    };
    ctx.font = font;
    if (failure) name("failure", 0, color.fail);
    if (faults.length) name("faults", above, color.fault);
    ctx.font = `bold ${font}`;
    run.nodes.forEach((node, i) => name(node.id, rows + i, color.node(i)));
    ctx.restore();
  };

  const draw = (u) => {
    const color = colors();
    drawNames(u);
    area(u, (ctx, box, x) => {
      ctx.textBaseline = "middle";
      const top = (row) => box.top + row * height;
      const bar = (from, to, row, inset, fill, alpha = 1) => {
        const left = x(seconds(from)), right = Math.max(left + 1, x(seconds(to)));
        if (right < box.left || left > box.left + box.width) return null;
        ctx.globalAlpha = alpha;
        ctx.fillStyle = fill;
        ctx.fillRect(left, top(row) + inset, right - left, height - 2 * inset);
        ctx.globalAlpha = 1;
        return [Math.max(left, box.left), Math.min(right, box.left + box.width)];
      };
      if (failure) nameFailure(ctx, box, x(seconds(failure.at)), failure.text.replace(/\.$/, ""), top(0) + height / 2, color);
      const free = []; // by row: where the last bar or its words end
      faults.forEach(({ fault, row }, i) => {
        for (const id of fault.on ?? []) bar(fault.from, fault.to, rows + run.nodes.findIndex((node) => node.id === id), 0, color.fault, 0.2);
        const seen = bar(fault.from, fault.to, row, 4, "skipped" in fault ? color.soft : color.fault);
        if (!seen) return;
        const follower = faults.slice(i + 1).find((other) => other.row === row);
        const next = Math.min(box.left + box.width, follower ? x(seconds(follower.fault.from)) : Infinity);
        free[row] = beside(ctx, fault.text, seen, free[row] ?? box.left, next, top(row) + height / 2, color);
      });
      run.nodes.forEach((node, i) => (node.spans ?? []).forEach((span) => {
        const row = rows + i, middle = top(row) + height / 2;
        if (span.role === "leader") {
          const seen = bar(span.from, span.to, row, 6, color.node(i));
          if (seen) text(ctx, `leader, term ${span.term}`, ...seen, middle, color.paper);
        } else if (span.role === "down") {
          const seen = bar(span.from, span.to, row, height / 2 - 0.5, color.soft, 0.4);
          if (seen) text(ctx, "down", ...seen, middle - 7, color.soft);
        } else {
          const campaigns = span.role.endsWith("candidate");
          bar(span.from, span.to, row, campaigns ? 7 : 11, campaigns ? color.unknown : color.node(i), campaigns ? 1 : 0.45);
        }
      }));
    });
    markFailure(u, run, color);
  };

  const hasRoles = run.nodes.some((node) => node.spans?.some((span) => !["running", "down"].includes(span.role)));
  const legend = hasRoles ? "Thick: leader. Thin: follower. Brown: candidate" : "Line: running";
  return chart(parent, axis, {
    title: run.nodes.length ? `Nodes. ${legend}. Shaded: a fault touched the node` : "Faults and failures",
    label: `${run.nodes.length ? `Lanes of ${counted(run.nodes.length, "node", "nodes")} with roles and faults` : "Faults and failures"}. The list under “What happened” has the same in words.`,
    height: count * height + 4, colors, y: { range: [0, count] }, over: draw,
  });
}
