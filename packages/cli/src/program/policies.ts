import type { Command } from "commander";
import { DRY_RUN } from "../arguments.ts";
import { define, group } from "./define.ts";

export const TARGET = "a namespace (tenant/namespace) or a topic (any other name)";
const POLICY = 'a name from "policies list"';

export function addPolicyCommands(program: Command): void {
  const policies = group(program, "policies", "get, set and remove the policies of namespaces and topics");
  const load = () => import("../commands/policies.ts");
  define(policies, "list", "list the policies that can be set, and the form of their values", {
    run: async () => (await load()).list,
    examples: ["policies list"],
  });
  define(policies, "get", "show the policies in effect, and where each is set", {
    run: async () => (await load()).get,
    examples: ["policies get public/default", "policies get orders retention"],
  })
    .argument("<target>", TARGET)
    .argument("[policy]", `${POLICY} (default: all that are set)`);
  define(policies, "set", "set a policy; fields that you leave out keep their value", {
    run: async () => (await load()).set,
    examples: [
      "policies set public/default retention time=7d size=10GB",
      "policies set orders message-ttl 12h --dry-run",
      "policies set orders max-producers unlimited",
    ],
  })
    .argument("<target>", TARGET)
    .argument("<policy>", POLICY)
    .argument("<value...>", "a value such as 7d, 10GB, true or unlimited, or FIELD=VALUE pairs")
    .option(...DRY_RUN);
  define(policies, "remove", "remove a policy, so that the namespace's or the broker's applies", {
    run: async () => (await load()).remove,
    examples: ["policies remove orders retention"],
  })
    .argument("<target>", TARGET)
    .argument("<policy>", POLICY)
    .option(...DRY_RUN);
}
