import type { Command } from "commander";
import { duration } from "../arguments.ts";
import { define } from "./define.ts";

const LEGEND = `
The default namespace is public/default. A backlog counts a batch as one entry.

States (the first three count as stuck):
  blocked       the broker stopped delivery: too many unacknowledged messages
  stalled       a message is over a minute late, and the subscription, or one
                consumer that holds messages, acknowledged none for a minute
  no consumers  a backlog, and no consumer is connected
  retrying      failed messages wait on a retry topic for their next attempt
  consuming     messages are acknowledged, or none has waited for a minute
  delayed       the whole backlog is scheduled for later
  caught up     no backlog, but dead letters`;

export function addStatusCommand(program: Command): void {
  define(program, "status [namespace]", "show backlogs and dead letters, worst first", {
    run: async () => (await import("../commands/status.ts")).status,
    examples: ["status", "status public/staging --watch", "status --json | jq 'select(.state == \"stalled\")'"],
  })
    .addHelpText("after", LEGEND)
    .option("-w, --watch", "refresh until Ctrl-C")
    .option("--interval <duration>", "the pause between refreshes (default: 5s)", duration)
    .option("-a, --all", "show every subscription, tenant and consumer");
}
