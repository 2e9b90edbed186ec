import { cpuSecondsOf } from "@pulsewire/bench-client/measured";
import type { Caller } from "./caller.ts";
import { type Cost, measureCost } from "./cost.ts";
import type { Service } from "./processes.ts";
import { orderOf } from "./transports.ts";

/** `request` is sequential, and `requests` keeps 100 in flight. */
export const CASES = ["events", "request", "requests"] as const;

export type Case = (typeof CASES)[number];

/** One transport's results for one round. */
export interface Outcome {
  readonly perSecond: number;
  /** Time until the reply arrives, or until the transport accepts the event. */
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** For events, the cost to the caller and to the service. */
  readonly costs: readonly Cost[];
  readonly brokerCpuMicroseconds: number;
}

const IN_FLIGHT: Readonly<Record<Case, number>> = { events: 1000, request: 1, requests: 100 };

/** Makes the calls and waits until the service has handled them. */
export async function measure(
  what: Case,
  calls: number,
  caller: Caller,
  service: Service,
  brokerPid: number | undefined,
): Promise<Outcome> {
  const latencies = new Float64Array(calls);
  const events = what === "events" ? await service.expect(calls) : undefined;
  const callerCost = measureCost(calls);
  const brokerBefore = cpuSecondsOf(brokerPid);
  const startedAt = performance.now();
  let next = 0;
  const call = async (): Promise<void> => {
    while (next < calls) {
      const id = next++;
      const calledAt = performance.now();
      await (events === undefined ? caller.request(orderOf(id)) : caller.emit(orderOf(id)));
      latencies[id] = performance.now() - calledAt;
    }
  };
  await Promise.all(Array.from({ length: IN_FLIGHT[what] }, call));
  const serviceCost = await events?.handled;
  const seconds = (performance.now() - startedAt) / 1000;
  const costs = [callerCost(), serviceCost ?? []].flat();
  const brokerCpuMicroseconds = ((cpuSecondsOf(brokerPid) - brokerBefore) / calls) * 1e6;
  latencies.sort();
  const quantile = (part: number): number => latencies[Math.floor(part * (calls - 1))] ?? 0;
  return { perSecond: calls / seconds, p50Ms: quantile(0.5), p99Ms: quantile(0.99), costs, brokerCpuMicroseconds };
}
