import type { Command, CommandType } from "@pulsewire/protocol";
import type { ProxiedConnection } from "./proxied-connection.ts";

export type Direction = "toBroker" | "toClient";

/** A complete frame passing through the proxy. */
export interface ProxiedFrame {
  readonly direction: Direction;
  readonly connection: ProxiedConnection;
  /** The frame, including its size fields. Do not modify. */
  readonly bytes: Buffer;
  /** Offset of the payload section in `bytes`, or `bytes.length` if there is no payload. */
  readonly payloadStart: number;
  /** Decoded on first access. */
  readonly command: Command;
  readonly type: CommandType;
}

/**
 * Tells the proxy how to handle a frame. `replace` accepts any bytes: zero or more frames, or garbage. `cut` closes the
 * connection after the first `bytes` bytes: 0 cuts before the frame, and the frame's length cuts right after it.
 */
export type FrameAction =
  | { readonly kind: "pass" }
  | { readonly kind: "drop" }
  | { readonly kind: "replace"; readonly bytes: readonly Uint8Array[] }
  | { readonly kind: "cut"; readonly bytes: number };

/** Called in order for each frame on every connection. The first hook that doesn't return `pass` wins. */
export type FrameHook = (frame: ProxiedFrame) => FrameAction;

export const pass: FrameAction = { kind: "pass" };
