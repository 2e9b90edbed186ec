import type { Command } from "commander";
import { duration } from "../arguments.ts";
import { define } from "./define.ts";

export function addStatusCommand(program: Command): void {
  define(program, "status [namespace]", "show backlogs and dead letters, worst first", {
    run: async () => (await import("../commands/status.ts")).status,
    examples: ["status", "status public/staging --watch", "status --json | jq 'select(.state == \"stalled\")'"],
  })
    .option("-w, --watch", "refresh until Ctrl-C")
    .option("--interval <duration>", "the pause between refreshes (default: 5s)", duration)
    .option("-a, --all", "show every subscription and consumer, even if they do not fit the screen");
}
