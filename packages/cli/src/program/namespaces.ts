import type { Command } from "commander";
import { define, group } from "./define.ts";

export function addNamespaceCommands(program: Command): void {
  const namespaces = group(program, "namespaces", "list, show, create and delete namespaces");
  const loadNamespaces = () => import("../commands/namespaces.ts");
  define(namespaces, "list [tenant]", "list the namespaces of a tenant (default: public)", {
    run: async () => (await loadNamespaces()).list,
    examples: ["namespaces list"],
  });
  define(namespaces, "show <namespace>", "show a namespace's policies", {
    run: async () => (await loadNamespaces()).show,
    examples: ["namespaces show public/default"],
  });
  define(namespaces, "create <namespace>", "create a namespace in an existing tenant", {
    run: async () => (await loadNamespaces()).create,
    examples: ["namespaces create public/staging"],
  });
  define(namespaces, "delete <namespace>", "delete an empty namespace", {
    run: async () => (await loadNamespaces()).remove,
    examples: ["namespaces delete public/staging"],
  });
}
