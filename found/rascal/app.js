// The smallest publisher on Rascal, with its default settings, which reconnect.
// POST /jobs/ID publishes a message. Status 200 says that RabbitMQ has confirmed it.
import { once } from "node:events";
import { createServer } from "node:http";
import { createRequire } from "node:module";

const rascal = createRequire(import.meta.url)("rascal"); // it has no types to import
const vhost = { connection: { url: "amqp://guest:guest@mq" }, queues: ["jobs"], publications: { jobs: { queue: "jobs" } } };
const broker = await rascal.BrokerAsPromised.create(rascal.withDefaultConfig({ vhosts: { "/": vhost } }));
broker.on("error", console.error);

createServer(async (request, response) => {
  try {
    const publication = await broker.publish("jobs", request.url);
    publication.on("error", console.error); // it can report more than one
    await once(publication, "success");
  } catch (error) {
    console.error(error);
    response.statusCode = 500;
  }
  response.end();
}).listen(3000); // on a machine of the harness
