// Both services of the guestbook: "server.js store FOLDER", and "server.js web URL_OF_THE_STORE".
const { randomUUID } = require("node:crypto");
const fs = require("node:fs");
const http = require("node:http");
const { text } = require("node:stream/consumers");

const [role, place] = process.argv.slice(2).filter((word) => !word.startsWith("--"));
const forgetsKey = process.argv.includes("--forget-key"); // the planted bug

/** @typedef {(method: string, url: URL, body: string) => Promise<string>} Service */

/** Keeps one entry for each key, and returns those of a book. @type {Service} */
async function store(method, url, body) {
  const file = `${place}/entries.json`;
  const book = url.searchParams.get("book");
  /** @type {Record<string, {book: string | null, body: string}>} */
  const entries = fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, "utf8")) : {};
  if (method === "POST") {
    entries[url.searchParams.get("key") ?? randomUUID()] = { book, body };
    fs.writeFileSync(`${file}.new`, JSON.stringify(entries));
    sync(`${file}.new`);
    fs.renameSync(`${file}.new`, file);
    sync(place);
  }
  return JSON.stringify(Object.values(entries).filter((entry) => entry.book === book).map((entry) => entry.body));
}

/** @param {string} path */
function sync(path) {
  const file = fs.openSync(path, "r");
  fs.fsyncSync(file);
  fs.closeSync(file);
}

/** Serves the page, and asks the store up to twice. @type {Service} */
async function web(method, url, body) {
  if (url.pathname !== "/entries") {
    return fs.readFileSync(`${__dirname}/index.html`, "utf8");
  }
  if (forgetsKey) {
    url.searchParams.delete("key");
  }
  const ask = async () => {
    const reply = await fetch(`${place}/entries${url.search}`, { method, body: body || null, signal: AbortSignal.timeout(1000) });
    if (!reply.ok) {
      throw new Error(`the store answered ${reply.status}`);
    }
    return reply.text();
  };
  return ask().catch(ask);
}

const service = role === "store" ? store : web;
const server = http.createServer(async (request, response) => {
  try {
    const url = new URL(request.url ?? "/", "http://localhost");
    const answer = await service(request.method ?? "GET", url, await text(request));
    response.writeHead(200, { "Content-Type": url.pathname === "/entries" ? "application/json" : "text/html" }).end(answer);
  } catch (error) {
    console.log(`${request.method} ${request.url}: ${error}`);
    response.writeHead(503).end();
  }
});
server.listen(8080); // each service has a machine of its own
process.on("SIGTERM", () => process.exit());
