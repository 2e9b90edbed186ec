import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { PulsarAdmin } from "@pulsewire/admin";
import { reservePort } from "@pulsewire/apache-pulsar";
import { CLI } from "../cli/run-cli.ts";
import type { Server } from "./servers.ts";

/** Runs `pulsewire broker` as a developer would, and stops it with Ctrl-C. */
export async function startBrokerCommand(
  storage: "memory" | "disk",
  onLine: (line: string) => void = () => {},
): Promise<Server> {
  const dir = await mkdtemp(join(tmpdir(), "pulsewire-command-"));
  const [port, httpPort] = [await reservePort(), await reservePort()];
  const args = [CLI, "broker", "--port", `${port}`, "--web-service-port", `${httpPort}`, "--log-level", "error"];
  if (storage === "disk") args.push("--data-dir", join(dir, "data"));
  let stop = async (): Promise<void> => {};
  const start = (): Promise<void> => {
    const child = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "inherit"] });
    const ended = once(child, "close");
    stop = async () => {
      child.kill("SIGINT");
      await ended;
    };
    return new Promise((resolve, reject) => {
      createInterface(child.stdout)
        .on("line", onLine)
        .on("line", (line) => line.includes("pulsar://") && resolve());
      ended.then(() => reject(new Error("pulsewire broker exited during startup")), reject);
    });
  };
  await start();
  const adminUrl = `http://127.0.0.1:${httpPort}`;
  return {
    serviceUrl: `pulsar://127.0.0.1:${port}`,
    adminUrl,
    admin: new PulsarAdmin({ serviceUrl: adminUrl }),
    start,
    stop: () => stop(),
    close: async () => {
      await stop();
      await rm(dir, { recursive: true, force: true });
    },
  };
}
