import type { Command } from "commander";
import { define, group } from "./define.ts";

const NOTES = `
Each context is a client.conf that only you can read, in pulsewire/contexts under
XDG_CONFIG_HOME, ~/.config or %APPDATA%. "add" saves absolute paths, and ignores
environment variables. To keep a token out of the file, pass file:PATH or
env:NAME.

A context applies when it is chosen by:
  --context          always; it cannot be combined with --config
  PULSEWIRE_CONTEXT  without a URL flag or --config. With PULSAR_SERVICE_URL,
                     PULSAR_ADMIN_URL or PULSAR_CLIENT_CONF, it is an error
  "context use"      only if none of those flags and variables is set, and
                     PULSAR_HOME has no client.conf

Flags override a context, and a context overrides the variables. PULSAR_TOKEN and
the SOCKS5 credentials apply only if the context has no such credentials, and no
variable names another cluster. A context ignores PULSAR_SOCKS5_PROXY. An empty
variable counts as unset.`;

export function addContextCommands(program: Command): void {
  const contexts = group(program, "context", "save the settings of each cluster under a name");
  contexts.addHelpText("after", NOTES);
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
