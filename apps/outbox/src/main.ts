// Runs the service named on the command line, or all three, until SIGINT or SIGTERM.
import { PulsarClient } from "@pulsewire/client";
import { startApi } from "./api.ts";
import { startBilling } from "./billing.ts";
import { openDatabase } from "./database.ts";
import { startRelay } from "./relay.ts";

const { DATABASE_URL, PULSAR_SERVICE_URL = "pulsar://localhost:6650" } = process.env;
const [, , chosen = "all"] = process.argv;
const services = Object.entries({ api: startApi, relay: startRelay, billing: startBilling }).filter(
  ([name]) => chosen === "all" || chosen === name,
);
if (services.length === 0) throw new Error(`unknown service "${chosen}"; use api, relay or billing`);
if (!DATABASE_URL) throw new Error("DATABASE_URL is not set");

const pool = await openDatabase(DATABASE_URL);
const client = new PulsarClient({ serviceUrl: PULSAR_SERVICE_URL });
const stops = await Promise.all(services.map(async ([, start]) => start(pool, client)));

await new Promise((resolve) => {
  process.on("SIGINT", resolve).on("SIGTERM", resolve);
  console.log("Ready. Press Ctrl-C to stop.");
});

// The services need both connections to finish their work.
await Promise.all(stops.map((stop) => stop()));
await Promise.all([client.close(), pool.end()]);
