import { resolvesWithin, systemClock } from "@pulsewire/protocol/internal";
import { shuttingDown } from "../http/problem-of.ts";

/** A long-lived resource, such as a stream, pull route or gateway. No method throws or rejects. */
export interface Resource {
  /** Called when the shutdown begins. */
  leave?(): void;
  /** Called when the server stops accepting connections. Ends whatever would keep one open. */
  end?(timeoutMs: number): Promise<void>;
  /** Called when requests are no longer served. */
  close?(): Promise<void>;
}

/** `leaving`: still serving, but the readiness probe fails. `closing`: streams end, and the last requests finish. */
export type LifecyclePhase = "open" | "leaving" | "closing";

/** Tracks the shutdown phase and the resources to close. */
export class Lifecycle {
  readonly #resources: Set<Resource> = new Set();
  readonly #drains: Promise<unknown>[] = [];
  #phase: LifecyclePhase = "open";
  #ending: Promise<unknown> | undefined;
  #closing: Promise<unknown> | undefined;

  get phase(): LifecyclePhase {
    return this.#phase;
  }

  leave(): void {
    if (this.#phase !== "open") return;
    this.#phase = "leaving";
    for (const resource of this.#resources) resource.leave?.();
  }

  /** Ends streams and sessions, and rejects new ones. Other requests are still served. Idempotent. */
  endStreams(timeoutMs: number): void {
    this.leave();
    this.#phase = "closing";
    this.#ending ??= Promise.all([...this.#resources].map(async (resource) => resource.end?.(timeoutMs)));
  }

  /** Waits for a server's last work and, until the timeout, for that of other servers, which need the same client. */
  async drain(work: Promise<unknown>, timeoutMs: number): Promise<void> {
    this.#drains.push(work);
    const others = work.then(() => Promise.allSettled(this.#drains));
    await Promise.all([work, resolvesWithin(others, timeoutMs, systemClock, true)]);
  }

  /** Rejects new requests and closes all resources. In-flight requests continue. Idempotent. */
  close(timeoutMs: number): Promise<unknown> {
    this.endStreams(timeoutMs);
    this.#closing ??= Promise.all([this.#ending, ...[...this.#resources].map((resource) => resource.close?.())]);
    return this.#closing;
  }

  /** Call only when a request reaches its route. @throws HttpProblem 503 after `close()` */
  requireOpen(): void {
    if (this.#closing !== undefined) throw shuttingDown();
  }

  /** @throws HttpProblem 503 after `endStreams()` */
  requireStreaming(): void {
    if (this.#phase === "closing") throw shuttingDown();
  }

  /** Registers a resource to close on shutdown. Returns a function that unregisters it. */
  add(resource: Resource): () => void {
    this.#resources.add(resource);
    return () => this.#resources.delete(resource);
  }
}
