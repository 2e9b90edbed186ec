import { setTimeout as sleep } from "node:timers/promises";
import { reservePort } from "@pulsewire/apache-pulsar";
import { probe } from "../fleet/balancer.ts";
import { type FleetSettings, Instance, type Service } from "../fleet/instance.ts";

/** Much shorter than the balancer's period, because one successful probe would let a rolling update continue. */
const PROBE_PERIOD_MS = 100;
/** Includes the start of the process, which is slow while several start beside the load. */
const REASON_TIMEOUT_MS = 90_000;
const AFTER_REASON_MS = 5000;

export interface Trial {
  readonly wasReady: boolean;
  readonly output: string;
}

/**
 * Starts an instance that gets no traffic, and probes it. Ends when the instance exits, or five seconds after it has
 * printed `reason`.
 */
export async function tryInstance(service: Service, settings: FleetSettings, reason: RegExp): Promise<Trial> {
  let output = "";
  let wasReady = false;
  let deadline = performance.now() + REASON_TIMEOUT_MS;
  const instance = new Instance(service, { ...settings, name: `new-${service}`, port: await reservePort() }, (line) => {
    if (!reason.test(output) && reason.test(line)) deadline = performance.now() + AFTER_REASON_MS;
    output += `${line}\n`;
  });
  while (instance.isRunning && performance.now() < deadline) {
    wasReady ||= await probe(instance).then(
      () => true,
      () => false,
    );
    await sleep(PROBE_PERIOD_MS);
  }
  // What a shutdown prints would come too late for the operator.
  const beforeStop = instance.isRunning ? output : undefined;
  await instance.stop("SIGTERM");
  return { wasReady, output: beforeStop ?? output };
}
