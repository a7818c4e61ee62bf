// The API of the console. The token is in the fragment of the page's address, which browsers do not send.

const headers = () => ({ Authorization: `Bearer ${location.hash.slice(1)}` });
const patience = 5000; // ms without a state, after which the connection counts as lost

/** act asks for an action. It returns why that failed, or "". */
export async function act(action) {
  try {
    const response = await fetch("api/actions", { method: "POST", headers: headers(), body: JSON.stringify(action) });
    const result = await response.json();
    return result.error ?? "";
  } catch {
    return "The console did not answer. Is the cluster still up?";
  }
}

/** listen calls onState with each new state from an address, for ever. onProblem gets a sentence while there is no connection, and then "". */
export async function listen(address, onState, onProblem) {
  addEventListener("hashchange", () => location.reload()); // another token
  for (;;) {
    let problem = "The connection to the cluster is lost. The page below is old. Trying again …";
    try {
      problem = await stream(address, (state) => {
        onProblem("");
        onState(state);
      }) || problem;
    } catch { /* the server is gone: try again */ }
    onProblem(problem);
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
}

/** stream reads server-sent events until the connection ends. EventSource could not send the token. */
async function stream(address, onState) {
  const stop = new AbortController();
  let timer;
  const wait = () => {
    clearTimeout(timer);
    timer = setTimeout(() => stop.abort(), patience);
  };
  wait();
  try {
    const response = await fetch(address, { headers: headers(), signal: stop.signal });
    if (response.status === 401) return "This address has no valid token. Open the address that was printed when the cluster started.";
    if (!response.ok) return "";
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    for (let text = ""; ;) {
      const { value, done } = await reader.read();
      if (done) return "";
      wait();
      const whole = (text + value).split("\n\n");
      text = whole.pop();
      if (!whole.length) continue;
      const state = JSON.parse(whole.at(-1).slice("data: ".length));
      try {
        onState(state);
      } catch (error) {
        reportError(error); // a mistake in the page is no lost connection
      }
    }
  } finally {
    clearTimeout(timer);
    stop.abort();
  }
}
