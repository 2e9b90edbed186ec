import { parsePlan } from "./arguments.ts";
import { type Child, end, start } from "./child.ts";
import { measure, render } from "./measure.ts";
import type { Route } from "./routes.ts";

const plan = parsePlan(process.argv.slice(2));
const broker = await start("broker-process.ts");
const serviceUrl = process.env["PULSAR_SERVICE_URL"] ?? broker.url;
const servers = new Map<Route, Child>();
try {
  for (const route of plan.routes) servers.set(route, await start("server-process.ts", [route, serviceUrl]));
  console.log(render(await measure(servers, plan)));
} finally {
  for (const child of [...servers.values(), broker]) await end(child);
}
