// The smallest application on DBOS Transact for TypeScript, with its default settings.
// POST /jobs/ID puts a workflow of one step into a queue. Status 200 says that DBOS has accepted it.
import { createServer } from "node:http";
import { DBOS } from "@dbos-inc/dbos-sdk";

// The code of this workflow cannot fail.
const job = DBOS.registerWorkflow(() => DBOS.runStep(async () => "done", { name: "work" }), { name: "job" });

DBOS.setConfig({ name: "jobs", systemDatabaseUrl: process.env.DATABASE_URL });
await DBOS.launch();
await DBOS.registerQueue("jobs");

createServer(async (request, response) => {
  try {
    await DBOS.startWorkflow(job, { workflowID: request.url?.split("/").at(-1), queueName: "jobs" })();
  } catch (error) {
    console.error(error);
    response.statusCode = 500;
  }
  response.end();
}).listen(3000); // on a machine of the harness
