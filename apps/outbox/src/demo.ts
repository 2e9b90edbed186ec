// Runs main.ts on PGlite and the embedded broker, unless DATABASE_URL or PULSAR_SERVICE_URL selects a server.
import { PGlite } from "@electric-sql/pglite";
import { PGLiteSocketServer } from "@electric-sql/pglite-socket";
import { EmbeddedBroker } from "@pulsewire/broker";

const { env } = process;
const stops: (() => Promise<void>)[] = [];

if (!env["PULSAR_SERVICE_URL"]) {
  // If the orders outlive this process, so must their events.
  const broker = await EmbeddedBroker.start(env["DATABASE_URL"] ? { dataDir: ".pulsewire/outbox" } : {});
  env["PULSAR_SERVICE_URL"] = broker.serviceUrl;
  stops.push(() => broker.close());
}

if (!env["DATABASE_URL"]) {
  const db = await PGlite.create();
  const server = new PGLiteSocketServer({ db, port: 0, maxConnections: 100 });
  await server.start();
  env["DATABASE_URL"] = `postgres://postgres@${server.getServerConn()}/postgres`;
  stops.push(() => server.stop().then(() => db.close()));
}

await import("./main.ts");
await Promise.all(stops.map((stop) => stop()));
