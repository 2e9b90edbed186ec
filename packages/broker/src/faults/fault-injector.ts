import type { CommandType } from "@pulsewire/protocol";
import type { ClientConnection } from "../server/client-connection.ts";
import type { Clock } from "../util/clock.ts";
import { CountingFaultHandle, type FaultHandle } from "./fault-handle.ts";

export type FaultAction =
  | { readonly kind: "pass" }
  | { readonly kind: "swallow" }
  | { readonly kind: "delay"; readonly ms: number }
  | { readonly kind: "duplicate" }
  /** Holds the command until the next one in the same direction on this connection has passed. */
  | { readonly kind: "swap" }
  | { readonly kind: "refuse"; readonly serverError: number; readonly message: string }
  | { readonly kind: "corrupt"; readonly what: "payload" | "checksum" }
  | { readonly kind: "close-connection" };

/** Relative to the broker. */
export type CommandDirection = "incoming" | "outgoing";

export interface FaultRule {
  readonly description: string;
  readonly direction: CommandDirection;
  readonly type: CommandType;
  /** One-based index of the first matching command to affect. */
  readonly nth: number;
  /** Number of commands to affect, or `Infinity` for all. */
  readonly times: number;
  readonly matches: (connection: ClientConnection, body: unknown) => boolean;
  /** May modify an outgoing command's body if it returns "pass". */
  readonly action: (connection: ClientConnection, body: unknown) => FaultAction;
  /** Called once, when the fault is removed or exhausted. */
  readonly onEnded?: (() => void) | undefined;
}

const PASS: FaultAction = { kind: "pass" };

interface ActiveRule {
  readonly rule: FaultRule;
  readonly handle: CountingFaultHandle;
  seen: number;
}

interface ActiveStall {
  readonly matches: (connection: ClientConnection) => boolean;
  readonly handle: CountingFaultHandle;
  /** Connections already counted as a hit. */
  readonly hitConnections: Set<number>;
}

/** Decides which fault, if any, applies to a command. Check `isArmed` first: it is almost always false. */
export class FaultInjector {
  readonly #clock: Clock;
  readonly #rules = new Set<ActiveRule>();
  readonly #stalls = new Set<ActiveStall>();
  #listeners: (() => void)[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isArmed(): boolean {
    return this.#rules.size > 0 || this.#stalls.size > 0;
  }

  incoming(connection: ClientConnection, type: CommandType, body: unknown): FaultAction {
    return this.#decide("incoming", connection, type, body);
  }

  /** Called before encoding. May modify the body of a command that it lets through. */
  outgoing(connection: ClientConnection, type: CommandType, body: unknown): FaultAction {
    return this.#decide("outgoing", connection, type, body);
  }

  /** Whether reads and writes on this connection are paused. */
  isStalled(connection: ClientConnection): boolean {
    let isStalled = false;
    for (const stall of this.#stalls) {
      if (!safelyMatches(stall.handle, () => stall.matches(connection))) continue;
      isStalled = true;
      if (stall.hitConnections.has(connection.id)) continue;
      stall.hitConnections.add(connection.id);
      stall.handle.recordHit(Number.POSITIVE_INFINITY);
    }
    return isStalled;
  }

  /** Calls back once when a stall may have ended. */
  onceChanged(listener: () => void): void {
    this.#listeners.push(listener);
  }

  add(rule: FaultRule): FaultHandle {
    const handle = new CountingFaultHandle(rule.description, () => {
      this.#rules.delete(active);
      rule.onEnded?.();
    });
    const active: ActiveRule = { rule, handle, seen: 0 };
    this.#rules.add(active);
    return handle;
  }

  /** Stalls matching connections until `forMs` elapses or the fault is removed. */
  stall(matches: (connection: ClientConnection) => boolean, forMs: number | undefined): FaultHandle {
    const timer = forMs === undefined ? undefined : this.#clock.setTimeout(() => handle.remove(), forMs);
    const handle = new CountingFaultHandle("stall", () => {
      this.#clock.clearTimeout(timer);
      this.#stalls.delete(active);
      this.#changed();
    });
    const active: ActiveStall = { matches, handle, hitConnections: new Set() };
    this.#stalls.add(active);
    return handle;
  }

  clear(): void {
    for (const { handle } of [...this.#rules, ...this.#stalls]) handle.remove();
  }

  #decide(direction: CommandDirection, connection: ClientConnection, type: CommandType, body: unknown): FaultAction {
    for (const active of this.#rules) {
      const { rule, handle } = active;
      if (rule.type !== type || rule.direction !== direction) continue;
      if (!safelyMatches(handle, () => rule.matches(connection, body))) continue;
      active.seen++;
      if (active.seen < rule.nth) continue;
      const action = rule.action(connection, body);
      handle.recordHit(rule.times);
      return action;
    }
    return PASS;
  }

  #changed(): void {
    const listeners = this.#listeners;
    this.#listeners = [];
    for (const listener of listeners) listener();
  }
}

/** If a user predicate throws, removes the fault and reports the error through `hit()` instead of the socket. */
function safelyMatches(handle: CountingFaultHandle, predicate: () => boolean): boolean {
  try {
    return predicate();
  } catch (error) {
    handle.fail(error);
    return false;
  }
}
