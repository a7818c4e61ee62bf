// The smallest application on Platformatic's job queue, with its default settings and its reaper.
// POST /jobs/ID adds a job. Status 200 says that the queue has accepted it.
import { createServer } from "node:http";
import { Queue, Reaper, RedisStorage } from "@platformatic/job-queue";

const storage = new RedisStorage({ url: "redis://db:6379" });
const queue = new Queue({ storage });
queue.on("error", console.error);
queue.execute(async () => "done"); // this job cannot fail
await queue.start();

const reaper = new Reaper({ storage });
reaper.on("error", console.error);
await reaper.start();

createServer(async (request, response) => {
  const id = request.url?.split("/").at(-1) ?? "";
  try {
    await queue.enqueue(id, {});
  } catch (error) {
    console.error(error);
    response.statusCode = 500;
  }
  response.end();
}).listen(3000); // on a machine of the harness
