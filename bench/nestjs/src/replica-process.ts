// One replica of a caller. Sends the requests that its parent asks for, and reports what they cost.
import { PulsarClient } from "@pulsewire/client";
import { PulsarClientProxy } from "@pulsewire/nestjs";
import { lastValueFrom } from "rxjs";
import { orderOf } from "./transports.ts";

/** A round's work for one replica. */
export interface ReplicaRound {
  readonly topic: string;
  readonly replyTopic: string;
  readonly requests: number;
  readonly inFlight: number;
}

const client = new PulsarClient({ serviceUrl: process.argv[2] ?? "" });
const proxies = new Map<string, PulsarClientProxy>();

/** Returns each request's latency in milliseconds. */
async function run({ topic, replyTopic, requests, inFlight }: ReplicaRound): Promise<number[]> {
  const proxy = proxies.get(replyTopic) ?? new PulsarClientProxy({ client, replyTopic });
  proxies.set(replyTopic, proxy);
  const latencies: number[] = [];
  let next = 0;
  const call = async (): Promise<void> => {
    while (next < requests) {
      const calledAtMs = performance.now();
      await lastValueFrom(proxy.send(topic, orderOf(next++)));
      latencies.push(performance.now() - calledAtMs);
    }
  };
  await Promise.all(Array.from({ length: inFlight }, call));
  return latencies;
}

process.on("message", (round: ReplicaRound) => void run(round).then((latencies) => process.send?.(latencies)));
process.on("disconnect", () => process.exit());
process.send?.("ready");
