// Small helpers. They change only what is different, so that the focus, a selection and a screen reader are left alone.

const svg = "http://www.w3.org/2000/svg";

/** element creates an element, or with a name such as "svg:line" one of a drawing. */
export function element(parent, name, attributes = {}, text = "") {
  const made = name.startsWith("svg:") ? document.createElementNS(svg, name.slice(4)) : document.createElement(name);
  set(made, attributes, text);
  return parent.appendChild(made);
}

/** set changes attributes, and the text if one is given. A null attribute is removed. */
export function set(target, attributes, text = "") {
  for (const [name, value] of Object.entries(attributes)) {
    if (value === null) target.removeAttribute(name);
    else if (target.getAttribute(name) !== String(value)) target.setAttribute(name, value);
  }
  if (text && target.textContent !== text) target.textContent = text;
}

/** once wraps an action so that a button ignores clicks while the action is under way. */
export function once(button, act) {
  return async () => {
    if (button.getAttribute("aria-disabled") === "true" || button.getAttribute("aria-busy") === "true") return;
    button.setAttribute("aria-busy", "true");
    await act();
    button.removeAttribute("aria-busy");
  };
}

/** counted returns a number with the words that agree with it, as in "1 heartbeat" and "2 heartbeats". */
export const counted = (n, one, many) => `${n} ${n === 1 ? one : many}`;
