import { AsyncLocalStorage } from "node:async_hooks";
import { serverLogger } from "../logger.ts";
import { type OutgoingMessage, outgoing } from "../outgoing.ts";

/** How long handlers wait for the initialization to begin, and for `onApplicationBootstrap`. */
const GRACE_MS = 3000;
/** How long a handler waits after a hook has emitted an event to it, since the hook may be waiting for the handler. */
const OWN_EVENT_MS = 10_000;

/** A consumer whose handlers wait for the application. */
export interface Gated {
  handles(message: OutgoingMessage): boolean;
  setGated(isGated: boolean): void;
}

type Phase = "pending" | "initializing" | "bootstrapping" | "failed" | "open";

/**
 * Holds back the handlers of a hybrid application until its start hooks have run. Nest calls the hooks in `app.init()`,
 * which usually follows `startAllMicroservices()`, but which a program need not call at all.
 *
 * To avoid a deadlock, handlers start early, with a warning, in two cases:
 * - The hooks have not begun after 3 seconds, or `onApplicationBootstrap` takes that long.
 * - A hook sends a message to its own application. That topic's handler starts at once for a request, and after 10
 *   seconds for an event.
 */
export class StartGate {
  readonly #consumers: Set<Gated> = new Set();
  /** Consumers that a running hook depends on. */
  readonly #released: Set<Gated> = new Set();
  readonly #inHook: AsyncLocalStorage<true> = new AsyncLocalStorage();
  readonly #timers: Set<NodeJS.Timeout> = new Set();
  #phase: Phase;
  /** Transports that are starting. The program cannot call `init()` before they have started. */
  #starting = 0;

  /** @param isOpen true if the application has no hooks, or has already run them */
  constructor(isOpen: boolean) {
    this.#phase = isOpen ? "open" : "pending";
  }

  get isOpen(): boolean {
    return this.#phase === "open";
  }

  add(consumer: Gated): void {
    this.#consumers.add(consumer);
    consumer.setGated(!this.isOpen);
  }

  /** Runs the start of one or more transports. */
  async whileStarting<T>(start: () => Promise<T>): Promise<T> {
    this.#starting += 1;
    if (this.#phase === "pending") this.#clearTimers();
    try {
      return await start();
    } finally {
      this.#starting -= 1;
      if (this.#starting === 0 && this.#phase === "pending") {
        this.#openAfterGrace("onModuleInit has not begun", "; call app.init() before startAllMicroservices()");
      }
    }
  }

  /** Runs the `onModuleInit` hooks. */
  async initialize(hooks: () => Promise<void>): Promise<void> {
    this.#enter("initializing");
    await this.#run(hooks);
  }

  /** Runs the `onApplicationBootstrap` hooks. Packages such as @nestjs/cqrs are not usable before them. */
  async bootstrap(hooks: () => Promise<void>): Promise<void> {
    this.#enter("bootstrapping");
    this.#openAfterGrace("onApplicationBootstrap has not ended");
    await this.#run(hooks);
    this.#enter("open");
  }

  async #run(hooks: () => Promise<void>): Promise<void> {
    const onOutgoing = (message: unknown): void => this.#onOutgoing(message as OutgoingMessage);
    outgoing.subscribe(onOutgoing);
    try {
      await this.#inHook.run(true, hooks);
    } catch (error) {
      this.#enter("failed");
      throw error;
    } finally {
      outgoing.unsubscribe(onOutgoing);
      // Before Node 24, an enabled AsyncLocalStorage slows down every promise.
      this.#inHook.disable();
    }
  }

  /** A hook that waits for one of the application's own handlers would otherwise never end. */
  #onOutgoing(message: OutgoingMessage): void {
    // A released handler may send a request in turn, from a fresh async context.
    if (this.#inHook.getStore() === undefined && this.#released.size === 0) return;
    for (const consumer of this.#consumers) {
      if (!consumer.handles(message)) continue;
      if (message.isRequest) this.#release(consumer, message);
      else this.#after(OWN_EVENT_MS, () => this.#release(consumer, message));
    }
  }

  #release(consumer: Gated, { topic }: OutgoingMessage): void {
    if (this.isOpen || this.#released.has(consumer)) return;
    serverLogger.warn(`starting the handlers for ${topic} early, because a start hook sent them a message`);
    this.#released.add(consumer);
    consumer.setGated(false);
  }

  #enter(phase: Phase): void {
    this.#phase = phase;
    this.#clearTimers();
    if (phase !== "bootstrapping") this.#released.clear();
    for (const consumer of this.#consumers) consumer.setGated(!this.isOpen && !this.#released.has(consumer));
  }

  #openAfterGrace(reason: string, advice: string = ""): void {
    this.#after(GRACE_MS, () => {
      if (this.#consumers.size > 0) {
        serverLogger.warn(`starting the handlers after ${GRACE_MS} ms, although ${reason}${advice}`);
      }
      this.#enter("open");
    });
  }

  #after(delayMs: number, action: () => void): void {
    this.#timers.add(setTimeout(action, delayMs).unref());
  }

  #clearTimers(): void {
    for (const timer of this.#timers) clearTimeout(timer);
    this.#timers.clear();
  }
}
