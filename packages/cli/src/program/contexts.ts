import type { Command } from "commander";
import { define, group } from "./define.ts";

export function addContextCommands(program: Command): void {
  const contexts = group(program, "context", "save the settings of each cluster under a name");
  const load = () => import("../commands/contexts.ts");
  define(contexts, "add <name>", "save the connection flags, or the settings of --config", {
    run: async () => (await load()).add,
    examples: [
      "context add staging --service-url pulsar://staging:6650 --token file:staging.jwt",
      "context add production --config client.conf",
    ],
  }).option("--replace", "replace a context of that name");
  define(contexts, "list", "list the contexts", {
    run: async () => (await load()).list,
    examples: ["context list"],
  });
  define(contexts, "show [name]", "show a context without its secrets (default: the one in use)", {
    run: async () => (await load()).show,
    examples: ["context show", "context show production"],
  });
  define(contexts, "use [name]", "select the context for commands that name no cluster", {
    run: async () => (await load()).use,
    examples: ["context use staging", "context use --none"],
  }).option("--none", "select no context");
  define(contexts, "delete <name>", "delete a context", {
    run: async () => (await load()).remove,
    examples: ["context delete staging"],
  });
}
