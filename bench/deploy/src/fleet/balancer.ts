import { Agent, type IncomingMessage, type RequestOptions, request } from "node:http";
import { text } from "node:stream/consumers";
import type { Instance, Service } from "./instance.ts";

// The readiness probe that docs/deploys.md shows.
const PROBE_PERIOD_MS = 2000;
const PROBE_TIMEOUT_MS = 2000;
const FAILURE_THRESHOLD = 2;

/** The longest that the balancer takes to drop an instance that is no longer ready. */
export const DROP_DELAY_MS = FAILURE_THRESHOLD * PROBE_PERIOD_MS + PROBE_TIMEOUT_MS;

/**
 * Sends each call to the next ready instance, over keep-alive connections, and never retries. It learns that an
 * instance is leaving only from its readiness probe.
 */
export class Balancer {
  /** The failed probe behind each removal of a ready instance. */
  readonly drops: string[] = [];
  /** Closes idle connections before Node's servers do, after 5 s, because a call could race with that. */
  readonly #agent = new Agent({ keepAlive: true, timeout: 4000 });
  /** The least recently used instance comes first. */
  readonly #ready = new Set<Instance>();
  readonly #probes = new Map<Instance, NodeJS.Timeout>();
  readonly #callTimeoutMs: number;

  constructor(callTimeoutMs: number) {
    this.#callTimeoutMs = callTimeoutMs;
  }

  add(instance: Instance): void {
    let failures = 0;
    const check = async (): Promise<void> => {
      try {
        await probe(instance);
        failures = 0;
        this.#ready.add(instance);
      } catch (error) {
        failures += 1;
        if (failures >= FAILURE_THRESHOLD && this.#ready.delete(instance)) this.drops.push((error as Error).message);
      }
    };
    this.#probes.set(
      instance,
      setInterval(() => void check(), PROBE_PERIOD_MS),
    );
  }

  remove(instance: Instance): void {
    clearInterval(this.#probes.get(instance));
    this.#ready.delete(instance);
  }

  isReady(instance: Instance): boolean {
    return this.#ready.has(instance);
  }

  /** Sends a GET, or a POST if there is a body. Resolves with the body of a 2xx response, and otherwise rejects. */
  async call(service: Service, path: string, body?: object): Promise<string> {
    const instance = [...this.#ready].find((each) => each.service === service);
    if (instance === undefined) throw new Error(`no ${service} instance is ready`);
    this.#ready.delete(instance);
    this.#ready.add(instance);
    const post = body && { method: "POST", headers: { "Content-Type": "application/json" } };
    return await send(instance, { path, agent: this.#agent, ...post }, this.#callTimeoutMs, body);
  }

  close(): void {
    for (const timer of this.#probes.values()) clearInterval(timer);
    this.#agent.destroy();
  }
}

/** Rejects unless the instance reports that it is ready. */
export async function probe(instance: Instance): Promise<void> {
  await send(instance, { path: "/readyz", agent: false }, PROBE_TIMEOUT_MS);
}

async function send(
  { name, port }: Instance,
  options: RequestOptions,
  timeoutMs: number,
  body?: object,
): Promise<string> {
  const signal = AbortSignal.timeout(timeoutMs);
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request({ ...options, host: "127.0.0.1", port, signal }, resolve)
        .on("error", reject)
        .end(body && JSON.stringify(body));
    });
    const content = await text(response);
    if (Number(response.statusCode) >= 300) throw new Error(`status ${response.statusCode} ${content}`);
    return content;
  } catch (cause) {
    throw new Error(`${name}: ${signal.aborted ? `timed out after ${timeoutMs} ms` : (cause as Error).message}`, {
      cause,
    });
  }
}
