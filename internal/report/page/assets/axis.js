// The time axis that all charts share.

const narrowest = 20e-6; // seconds

/** TimeAxis is the visible part of the run. Whoever draws listens to it. */
export class TimeAxis {
  static #count = 0;
  #listeners = [];
  #drawing = false;

  /** whole is everything that can be seen, start what is seen first; both are [from, to]. */
  constructor(whole, start) {
    this.name = `axis${TimeAxis.#count++}`; // charts with the same one share the cursor
    this.whole = whole;
    this.start = start;
    [this.from, this.to] = start;
  }

  get width() { return this.to - this.from; }

  onChange(listener) { this.#listeners.push(listener); }

  /** show makes a range visible. What lies outside of the run is cut off. */
  show(from, to) {
    const [first, last] = this.whole;
    const width = Math.min(Math.max(to - from, narrowest), last - first);
    this.from = Math.min(Math.max((from + to - width) / 2, first), last - width);
    this.to = this.from + width;
    if (this.#drawing) return;
    this.#drawing = true;
    requestAnimationFrame(() => {
      this.#drawing = false;
      this.redraw();
    });
  }

  redraw() { this.#listeners.forEach((listener) => listener(this)); }

  /** zoom divides the width by a factor. The time at center stays where it is. */
  zoom(factor, center = (this.from + this.to) / 2) {
    const width = Math.min(Math.max(this.width / factor, narrowest), this.whole[1] - this.whole[0]);
    const from = center - ((center - this.from) / this.width) * width;
    this.show(from, from + width);
  }

  /** pan moves by a share of the width. */
  pan(share) {
    const by = share * this.width;
    this.show(this.from + by, this.to + by);
  }

  reset() { this.show(...this.start); }
}

const keys = {
  ArrowLeft: (axis) => axis.pan(-0.2),
  ArrowRight: (axis) => axis.pan(0.2),
  "+": (axis) => axis.zoom(1.6),
  "=": (axis) => axis.zoom(1.6),
  "-": (axis) => axis.zoom(1 / 1.6),
  0: (axis) => axis.reset(),
};

/** listenToKeys zooms and pans while the element has the focus. */
export function listenToKeys(element, axis) {
  element.addEventListener("keydown", (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || !keys[event.key]) return;
    keys[event.key](axis);
    event.preventDefault();
  });
}

/** listenToWheel pans with a sideways wheel or Shift, and zooms with Ctrl, as a pinch on a touchpad does. A plain wheel scrolls the page. */
export function listenToWheel(element, axis) {
  element.addEventListener("wheel", (event) => {
    const box = element.getBoundingClientRect();
    const sideways = event.shiftKey ? event.deltaY || event.deltaX : event.deltaX;
    if (event.ctrlKey) axis.zoom(Math.exp(-event.deltaY / 200), axis.from + ((event.clientX - box.left) / box.width) * axis.width);
    else if (Math.abs(sideways) > Math.abs(event.shiftKey ? 0 : event.deltaY)) axis.pan(sideways / box.width);
    else return;
    event.preventDefault();
  }, { passive: false });
}

/** listenToTouch pans with one finger and zooms with two. Vertical moves scroll the page. */
export function listenToTouch(element, axis) {
  const fingers = new Map(); // x by id
  element.style.touchAction = "pan-y";
  element.addEventListener("pointerdown", (event) => {
    if (event.pointerType === "touch") fingers.set(event.pointerId, event.clientX);
  });
  element.addEventListener("pointermove", (event) => {
    if (!fingers.has(event.pointerId)) return;
    const box = element.getBoundingClientRect();
    const timeAt = (x) => axis.from + ((x - box.left) / box.width) * axis.width;
    const before = [...fingers.values()];
    fingers.set(event.pointerId, event.clientX);
    const after = [...fingers.values()];
    if (before.length === 1) axis.pan((before[0] - after[0]) / box.width);
    else axis.zoom(Math.max(10, Math.abs(after[0] - after[1])) / Math.max(10, Math.abs(before[0] - before[1])), timeAt((after[0] + after[1]) / 2));
  });
  for (const end of ["pointerup", "pointercancel", "pointerleave"]) element.addEventListener(end, (event) => fingers.delete(event.pointerId));
}
