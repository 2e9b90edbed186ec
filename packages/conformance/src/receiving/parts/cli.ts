import { createInterface } from "node:readline";
import { startCli } from "../../cli/run-cli.ts";
import type { Part } from "../part.ts";

function running(command: string, ...flags: string[]): Part["open"] {
  return async ({ context, topic, token = "", seen }) => {
    const args = [command, topic, "--from", "earliest", ...flags];
    const { child, result } = startCli(context, args, { env: { PULSAR_TOKEN: token } });
    createInterface(child.stdout).on("line", (line) => seen.onValue(JSON.parse(line).value));
    createInterface(child.stderr).on("line", seen.onPrint);
    void result.then(({ code }) => seen.onFailure(`the command exited with ${code}`));
  };
}

export const cliParts: readonly Part[] = [
  { name: "pulsewire consume", kind: "durable", hasFixedUrl: true, open: running("consume", "--subscription", "cli") },
  {
    name: "pulsewire read --follow",
    kind: "reader",
    readsPartitionsApart: true,
    hasFixedUrl: true,
    open: running("read", "--follow"),
  },
];
