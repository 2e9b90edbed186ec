import type { Command } from "commander";
import { oneOf } from "../arguments.ts";
import type { Context } from "../context.ts";
import type { Target } from "../same-cluster.ts";
import type { UrlName } from "../settings.ts";

export const POSITION = "earliest, latest, a time (2025-03-01T09:30Z), an age (15m) or a message id";
export const SCALABLE = "topic://public/default/orders";
export const SUBSCRIPTION_TYPE: (text: string) => string = oneOf("Exclusive", "Failover", "Shared", "Key_Shared");

/** Commands that change nothing, so the admin URL alone may choose their cluster. */
const READING: readonly string[] = ["list", "show", "get", "backlog", "status"];

/** Takes the command's arguments in order, then its flags. */
type Implementation = (context: Context, ...args: never[]) => Promise<void>;

export function group(program: Command, name: string, description: string): Command {
  return program.command(name).description(description).helpCommand(false).configureHelp({});
}

export function define(
  parent: Command,
  usage: string,
  description: string,
  definition: {
    readonly run: () => Promise<Implementation>;
    /** Rules and limits, which the help prints as they are after the examples. */
    readonly notes?: string;
    readonly examples: readonly string[];
    /** Set if the command needs other URLs than the rest of its group. */
    readonly urls?: readonly UrlName[];
  },
): Command {
  const command = parent.command(usage).description(description).addHelpText("after", examples(definition.examples));
  if (definition.notes !== undefined) command.addHelpText("after", definition.notes);
  return command.configureHelp({ showGlobalOptions: true }).action(async (...args: unknown[]) => {
    const [{ Context }, run] = await Promise.all([import("../context.ts"), definition.run()]);
    const context = new Context(command.optsWithGlobals(), targetOf(command));
    try {
      const urls = definition.urls ?? urlsNeededBy(parent.parent === null ? command : parent);
      for (const url of urls) await context.confirmUrl(url);
      if (urls.includes("adminUrl") && !READING.includes(command.name())) await context.requireOneCluster();
      await run(context, ...(args as never[]));
    } finally {
      await context.close();
    }
  });
}

function urlsNeededBy(topLevel: Command): UrlName[] {
  const name = topLevel.name();
  // doctor and plan confirm the admin URL themselves: one after its other checks, and the other unless it is offline.
  if (name === "doctor" || name === "plan" || name === "context") return [];
  if (name === "dead-letters") return ["serviceUrl", "adminUrl"];
  return ["produce", "consume", "read", "perf"].includes(name) ? ["serviceUrl"] : ["adminUrl"];
}

/** Returns the topic or namespace that a command works on. */
function targetOf(command: Command): Target {
  const [kind = "", value] = [command.registeredArguments[0]?.name(), command.args[0]];
  if (kind === "namespace" || (kind === "target" && value?.split("/").length === 2)) return { namespace: value };
  if (kind === "target") return { topic: value };
  return {
    topic: (kind.endsWith("topic") ? value : undefined) ?? command.opts<{ sourceTopic?: string }>().sourceTopic,
  };
}

export function examples(lines: readonly string[]): string {
  return `\nExamples:${lines.map((line) => `\n  pulsewire ${line}`).join("")}`;
}
