import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { BrokerKind } from "./arguments.ts";

export interface BenchBroker {
  readonly name: string;
  readonly serviceUrl: string;
  close(): Promise<void>;
}

const program = fileURLToPath(new URL("./embedded-process.ts", import.meta.url));

/** Starts the embedded broker in a separate process, isolated from the load generator. */
export async function startEmbedded(kind: BrokerKind): Promise<BenchBroker> {
  const dataDir = kind === "data-folder" ? await mkdtemp(join(tmpdir(), "pulsewire-bench-broker-")) : undefined;
  const child = spawn(process.execPath, ["--import", "tsx", program, ...(dataDir === undefined ? [] : [dataDir])], {
    stdio: ["ignore", "inherit", "inherit", "ipc"],
  });
  const [serviceUrl] = (await once(child, "message")) as [unknown];
  if (typeof serviceUrl !== "string") throw new Error("the embedded broker process did not report its URL");
  return {
    name: `embedded, ${kind}`,
    serviceUrl,
    close: async () => {
      child.kill("SIGTERM");
      await once(child, "exit");
      if (dataDir !== undefined) await rm(dataDir, { recursive: true, force: true });
    },
  };
}
