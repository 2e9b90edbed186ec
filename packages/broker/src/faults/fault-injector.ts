import type { CommandType } from "@pulsewire/protocol";
import type { ClientConnection } from "../server/client-connection.ts";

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

/** Decides which fault, if any, applies to a command. Check `isArmed` first: it is almost always false. */
export interface FaultInjector {
  readonly isArmed: boolean;
  incoming(connection: ClientConnection, type: CommandType, body: unknown): FaultAction;
  /** Called before encoding. May modify the body of a command that it lets through. */
  outgoing(connection: ClientConnection, type: CommandType, body: unknown): FaultAction;
  /** Whether reads and writes on this connection are paused. */
  isStalled(connection: ClientConnection): boolean;
  /** Calls back once when a stall may have ended. */
  onceChanged(listener: () => void): void;
}
