import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { EmbeddedBroker } from "@pulsewire/broker";
import { expect } from "vitest";

const COMMANDS = [
  ["namespaces list", "public/default"],
  ["topics create t", "public/default/t"],
  ["schemas create t --type string", "STRING"],
  ["subscriptions create t s", '"subscription":"s"'],
  ["produce t hello --property REAL_TOPIC=origin", '"stored":1'],
  ["read t", '"value":"hello"'],
  ["topics create origin", "public/default/origin"],
  ["subscriptions create origin s", '"subscription":"s"'],
  ["dead-letters replay t", '"replayed":1'],
  ["consume origin --subscription s --from earliest --count 1", '"value":"hello"'],
  ["perf produce load --count 10", '"messages":10'],
  ["doctor t", "may produce and consume"],
  ["plan cluster.ts --offline", "--role=billing"],
  ["broker --help", "--data-dir"],
  ["gateway --help", "--max-sessions"],
] as const;

/** Runs one use of each `pulsewire` command in a project, since each loads its own modules. */
export async function expectWorkingCommands(project: string): Promise<void> {
  await using broker = await EmbeddedBroker.start();
  const bin = join(project, "node_modules", ".bin", "pulsewire");
  const env = {
    PATH: process.env["PATH"],
    PULSAR_SERVICE_URL: broker.serviceUrl,
    PULSAR_ADMIN_URL: broker.webServiceUrl,
  };
  const cluster =
    'enum Role { Billing = "billing" }\nexport default { [Role.Billing]: { topic: "t", actions: ["produce"] } };';
  writeFileSync(join(project, "cluster.ts"), cluster);
  for (const [command, expected] of COMMANDS) {
    const { stdout } = await promisify(execFile)(bin, command.split(" "), { cwd: project, env });
    expect(stdout, command).toContain(expected);
  }
}
