// The smallest application on OpenWorkflow, with its default settings.
// POST /jobs/ID starts a workflow of one step. Status 200 says that OpenWorkflow has accepted it.
import { createServer } from "node:http";
import { OpenWorkflow } from "openworkflow";
import { BackendPostgres } from "openworkflow/postgres";

const backend = await BackendPostgres.connect("postgres://postgres@db/postgres");
const workflows = new OpenWorkflow({ backend });

// The code of this workflow cannot fail.
const job = workflows.defineWorkflow({ name: "job" }, ({ step }) => step.run({ name: "work" }, () => "done"));
await workflows.newWorker().start();

createServer(async (request, response) => {
  try {
    await job.run(request.url?.split("/").at(-1));
  } catch (error) {
    console.error(error);
    response.statusCode = 500;
  }
  response.end();
}).listen(3000); // on a machine of the harness
