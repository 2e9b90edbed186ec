import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chooseVersion, reservePort, startStandalone } from "@pulsewire/apache-pulsar";
import { EmbeddedBroker } from "@pulsewire/broker";
import type { Closable, SideName } from "./side.ts";

export interface Server extends Closable {
  readonly side: SideName;
  /** The heading of its column. */
  readonly title: string;
  readonly url: string;
}

/** Starts a broker without the features that Apache Pulsar 4.0 has off by default. */
export async function startPulsar(embedded: boolean): Promise<Server> {
  const broker = embedded
    ? await EmbeddedBroker.start({
        config: {
          batchIndexAckEnabled: false,
          transactionCoordinatorEnabled: false,
          exposeBrokerEntryMetadataToClient: false,
        },
      })
    : await startStandalone({
        config: {
          acknowledgmentAtBatchIndexLevelEnabled: false,
          transactionCoordinatorEnabled: false,
          exposingBrokerEntryMetadataToClientEnabled: false,
          brokerDeleteInactiveTopicsEnabled: true,
          brokerEntryMetadataInterceptors: "",
          webSocketServiceEnabled: false,
        },
      });
  const title = `Pulsewire on ${embedded ? "the embedded broker" : `Apache Pulsar ${chooseVersion()}`}`;
  return { side: "pulsewire", title, url: broker.serviceUrl, close: () => broker.close() };
}

export async function startRedis(): Promise<Server> {
  const port = String(await reservePort());
  const dir = await mkdtemp(join(tmpdir(), "pulsewire-redis-"));
  const redis = spawn("redis-server", ["--bind", "127.0.0.1", "--port", port, "--dir", dir, "--appendonly", "yes"]);
  const close = async (): Promise<void> => {
    if (redis.kill("SIGKILL")) await once(redis, "exit");
    await rm(dir, { recursive: true, force: true });
  };
  process.once("exit", () => redis.kill("SIGKILL"));
  let log = "";
  try {
    await new Promise<void>((resolve, reject) => {
      redis.once("error", (cause) => reject(new Error("cannot run redis-server; is it installed?", { cause })));
      redis.once("close", () => reject(new Error(`redis-server exited during startup: ${log}`)));
      redis.stdout.setEncoding("utf8").on("data", (text: string) => {
        log += text;
        if (log.includes("Ready to accept connections")) resolve();
      });
    });
  } catch (error) {
    await close();
    throw error;
  }
  const title = `BullMQ on Redis ${/version=([\d.]+)/.exec(log)?.[1] ?? ""}`;
  return { side: "bullmq", title, url: `redis://127.0.0.1:${port}`, close };
}
