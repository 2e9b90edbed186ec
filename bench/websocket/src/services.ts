import { spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { startBroker } from "@pulsewire/bench-client/broker";

/** A WebSocket endpoint to benchmark. */
export interface Service {
  readonly name: string;
  /** `ws://host:port` */
  readonly url: string;
  /** Binary protocol URL for preloading messages. */
  readonly serviceUrl: string;
  readonly adminUrl: string;
  /** Set if the broker is Apache Pulsar. */
  readonly jvmPid?: number;
  /** All processes that serve the endpoint, including the broker. */
  readonly pids: readonly number[];
}

/** Sent by a child process once it is listening. */
export interface Listening {
  readonly url: string;
  readonly serviceUrl: string;
}

export interface Started extends Listening {
  readonly pid: number;
  readonly close: () => Promise<void>;
}

/**
 * Starts Apache Pulsar with its WebSocket service, our gateway in front of the same broker, and the embedded broker.
 */
export async function startServices(): Promise<{
  readonly services: readonly Service[];
  readonly close: () => Promise<void>;
}> {
  const pulsar = await startBroker();
  const { serviceUrl, adminUrl, webSocketUrl, pid } = pulsar;
  if (pid === undefined) throw new Error("Apache Pulsar is not running");
  const gateway = await startProcess("gateway-process.ts", serviceUrl);
  const embedded = await startProcess("embedded-process.ts");
  return {
    services: [
      { name: "Apache Pulsar", url: webSocketUrl, serviceUrl, adminUrl, jvmPid: pid, pids: [pid] },
      {
        name: "gateway + Apache Pulsar",
        url: gateway.url,
        serviceUrl,
        adminUrl,
        jvmPid: pid,
        pids: [pid, gateway.pid],
      },
      {
        name: "embedded broker",
        url: embedded.url,
        serviceUrl: embedded.serviceUrl,
        adminUrl: embedded.url.replace("ws", "http"),
        pids: [embedded.pid],
      },
    ],
    close: async () => {
      await gateway.close();
      await embedded.close();
      await pulsar.close();
    },
  };
}

/** Starts a script of this directory, and waits until it listens. */
export async function startProcess(file: string, ...args: readonly string[]): Promise<Started> {
  const program = fileURLToPath(new URL(file, import.meta.url));
  // V8's memory reducer slows a process down after it has waited for its turn.
  const child = spawn(process.execPath, ["--no-memory-reducer", "--import", "tsx", program, ...args], {
    stdio: ["ignore", "inherit", "inherit", "ipc"],
  });
  const [listening] = (await once(child, "message")) as [Listening];
  if (child.pid === undefined) throw new Error(`failed to start ${file}`);
  return {
    ...listening,
    pid: child.pid,
    close: async () => {
      child.kill("SIGTERM");
      await once(child, "exit");
    },
  };
}
