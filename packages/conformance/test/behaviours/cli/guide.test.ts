// @module-tag long
import { execFile } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { CLI, type CliContext, cliEnvironment } from "../../../src/cli/run-cli.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

/** Runs the commands of a page, and returns what they print. @param rename makes the names unique */
async function runPage(context: CliContext, page: string, rename: (commands: string) => string): Promise<string> {
  const text = await readFile(new URL(`../../../../../${page}`, import.meta.url), "utf8");
  // Blocks marked "sh fragment" run forever, or need the reader's own cluster.
  const blocks = [...text.matchAll(/^```sh\n(.*?)^```/gms)].map(([, code = ""]) => code);
  const script = `set -e -o pipefail
    pulsewire() { "$NODE" "$CLI" "$@"; }
    npx() { "$@"; }
    ${rename(blocks.filter((code) => !code.includes("git+file:")).join(""))}`;
  const cwd = await mkdtemp(join(tmpdir(), "pulsewire-guide-"));
  context.onEnd(() => rm(cwd, { recursive: true }));
  const env = { ...cliEnvironment(context), NODE: process.execPath, CLI };
  return (await promisify(execFile)("bash", ["-c", script], { cwd, env, signal: context.signal })).stdout;
}

const skipReason = process.platform === "win32" ? "the commands need bash, which Windows lacks" : undefined;

onEachBroker(
  "the pulsewire documentation",
  (behaviour) => {
    for (const [page, expected] of [
      ["packages/cli/README.md", '"value":"hello"'],
      ["docs/cli-and-admin.md", '"replayed":1'],
    ] as const) {
      behaviour(
        `has working commands in ${page}`,
        async (context) => {
          const unique = `-${randomBytes(6).toString("hex")}`;
          const rename = (commands: string) => commands.replace(/\b(orders|sales|payments|staging)\b/g, `$1${unique}`);
          expect(await runPage(context, page, rename)).toContain(expected);
        },
        180_000,
      );
    }

    behaviour(
      "has working commands in docs/monitoring.md",
      async (context) => {
        const { admin } = context;
        const namespace = `public/incident-${randomBytes(6).toString("hex")}`;
        await admin.namespaces.createNamespace(namespace);
        await admin.declareTopics([
          { topic: `${namespace}/orders`, partitions: 3, subscriptions: ["billing"] },
          { topic: `${namespace}/mails`, subscriptions: ["mailer"] },
          { topic: `${namespace}/mails-mailer-DLQ`, subscriptions: ["mailer"] },
        ]);
        const properties = { REAL_TOPIC: `persistent://${namespace}/mails` };
        const ids: string[] = [];
        for (const name of ["orders-partition-2", "mails-mailer-DLQ"]) {
          const producer = await context
            .connect()
            .createProducer({ topic: `${namespace}/${name}`, schema: Schema.string });
          for (const value of ["a", "b", "c"]) ids.push(String(await producer.send({ value, properties })));
        }
        const stdout = await runPage(context, "docs/monitoring.md", (commands) =>
          commands
            .replace("12:345:2", String(ids[0]))
            .replace("public/default", namespace)
            .replace(/\b(orders|mails)\b/g, `${namespace}/$1`),
        );
        expect(stdout).toContain(`"oldest":"${ids[0]}"`);
        expect(stdout).toMatch(/"deadLetters":3.*"dryRun":true.*"replayed":1.*"replayed":2/s);
      },
      180_000,
    );
  },
  { skipReason },
);
