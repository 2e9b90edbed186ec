import { Agent, type IncomingMessage, type RequestOptions, request } from "node:http";
import { text } from "node:stream/consumers";
import { CALL_TIMEOUT_MS } from "../services/contract.ts";
import type { Instance, Service } from "./instance.ts";

// The readiness probe that docs/operations.md shows.
const PROBE_PERIOD_MS = 2000;
const PROBE_TIMEOUT_MS = 2000;
const FAILURE_THRESHOLD = 2;

/**
 * Sends each call to the next ready instance, over keep-alive connections, and never retries. It learns that an
 * instance is leaving only from its readiness probe.
 */
export class Balancer {
  /** Closes idle connections before Node's servers do, after 5 s, because a call could race with that. */
  readonly #agent = new Agent({ keepAlive: true, timeout: 4000 });
  /** The least recently used instance comes first. */
  readonly #ready = new Set<Instance>();
  readonly #probes = new Map<Instance, NodeJS.Timeout>();

  add(instance: Instance): void {
    let failures = 0;
    const probe = async (): Promise<void> => {
      try {
        await send(instance, { path: "/readyz", agent: false }, PROBE_TIMEOUT_MS);
        failures = 0;
        this.#ready.add(instance);
      } catch {
        failures += 1;
        if (failures >= FAILURE_THRESHOLD) this.#ready.delete(instance);
      }
    };
    this.#probes.set(
      instance,
      setInterval(() => void probe(), PROBE_PERIOD_MS),
    );
  }

  stopProbing(instance: Instance): void {
    clearInterval(this.#probes.get(instance));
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
    return await send(instance, { path, agent: this.#agent, ...post }, CALL_TIMEOUT_MS, body);
  }

  close(): void {
    for (const timer of this.#probes.values()) clearInterval(timer);
    this.#agent.destroy();
  }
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
