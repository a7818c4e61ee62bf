// The colours of the charts are those of the style sheet.

/** currentColors returns the colours by name. */
export function currentColors() {
  const style = getComputedStyle(document.documentElement);
  const color = (name) => style.getPropertyValue(`--${name}`).trim();
  return {
    paper: color("paper"), ink: color("ink"), soft: color("soft"), line: color("line"), shade: color("shade"),
    fail: color("fail"), fault: color("fault"), pass: color("pass"), unknown: color("unknown"),
    node: (i) => color(`node${(i % 9) + 1}`),
  };
}

/** onThemeChange calls back when the colours change, and around printing, which is always light. */
export function onThemeChange(callback) {
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", callback);
  const print = (on) => () => {
    document.documentElement.classList.toggle("print", on);
    callback();
  };
  addEventListener("beforeprint", print(true));
  addEventListener("afterprint", print(false));
}
