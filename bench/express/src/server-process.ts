import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { createApp, ROUTES } from "./routes.ts";

const [name, serviceUrl = ""] = process.argv.slice(2);
const route = ROUTES.find((each) => each === name);
if (route === undefined) throw new Error(`unknown route "${name}"`);
const server = (await createApp(route, serviceUrl)).listen(0, "127.0.0.1");
await once(server, "listening");
// Replies to any message with the CPU time in microseconds.
process.on("message", () => {
  const { user, system } = process.cpuUsage();
  process.send?.(user + system);
});
process.send?.(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
