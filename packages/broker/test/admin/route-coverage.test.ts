import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { adminRoutes } from "../../src/admin/admin-routes.ts";
import { Router } from "../../src/admin/router.ts";
import { unenforcedPolicies } from "../../src/admin/unenforced-policies.ts";
import { startAdmin } from "./admin-fixture.ts";

const TABLES = new URL("../../../conformance/test/behaviours/admin/routes/", import.meta.url);
const RESOURCES: Readonly<Record<string, string>> = {
  ns: "namespaces",
  p: "persistent",
  np: "non-persistent",
  schemas: "schemas",
};

it("compares every route with Apache Pulsar, except the documented differences", async () => {
  const routes = adminRoutes((await startAdmin()).core);
  const router = new Router(routes);
  // Non-persistent topics use the same handlers.
  const untested = new Set(routes.filter(({ pattern }) => !pattern.includes("(non-persistent)")));
  // Pulsar accepts changes to the policies that this broker does not enforce.
  for (const [level, owner] of [
    ["namespace", "namespaces/t/ns"],
    ["topic", "persistent/t/ns/a"],
  ] as const) {
    for (const { method, path } of unenforcedPolicies(level, () => {})) {
      const match = router.match(method, `admin/v2/${owner}/${path}`.split("/"));
      if (method !== "GET" && match.kind === "found") untested.delete(match.route);
    }
  }
  const rows = readdirSync(TABLES).map((name) => readFileSync(new URL(name, TABLES), "utf8"));
  for (const [, method = "", target = ""] of rows.join("").matchAll(/^([A-Z]+) ([^ ?]+)/gm)) {
    const path = target.replace(/^\$(\w+)/, (_all, name: string) => `/admin/v2/${RESOURCES[name]}/tenant/ns`);
    const match = router.match(method, path.split("/").filter(Boolean));
    if (match.kind === "found") untested.delete(match.route);
  }
  expect(Array.from(untested, ({ method, pattern }) => `${method} ${pattern.split("/").at(-1)}`)).toEqual([
    "GET internal-configuration",
    "PUT offload",
    "GET subscriptionExpirationTime",
    "POST subscriptionExpirationTime",
    "DELETE subscriptionExpirationTime",
    "DELETE schemaValidationEnforced",
  ]);
});
