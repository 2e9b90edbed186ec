import type { Duplex } from "node:stream";
import { type Logger, onAbort, warnOnce } from "@pulsewire/protocol/internal";

/** Shared and never deleted. Otherwise V8 turns each socket into a dictionary, which is larger and slower. */
const NEVER_ZERO: PropertyDescriptor = {
  configurable: true,
  get(this: Duplex): unknown {
    return Reflect.get(Object.getPrototypeOf(this), "bytesWritten", this) || 1;
  },
};

/** Holds a socket during the upgrade, and detects a client that disconnects. */
export interface SocketWatch {
  /** Aborted when the socket ends. */
  readonly signal: AbortSignal;
  /** Removes the listeners before the socket is handed over. */
  readonly stop: () => void;
}

/**
 * A client sends nothing until the upgrade response, so `end` fires even though the socket is not being read.
 *
 * @param ending also aborts the returned signal, with its own reason
 */
export function watchSocket(socket: Duplex, ending: AbortSignal, logger: Logger): SocketWatch {
  const controller = new AbortController();
  const onEnd = (): void => controller.abort(new Error("the WebSocket client disconnected"));
  const onFinish = (): void => {
    if (controller.signal.aborted) return;
    const message = 'another "upgrade" listener ended a WebSocket handshake: make it ignore the paths of the gateway';
    warnOnce(logger, "PULSEWIRE_HANDSHAKE_ENDED", message);
    onEnd();
  };
  // socket.io ends an upgrade for another path if this is still 0 after a second. No byte can be sent before the status
  // is known, and hiding the request from other listeners would bypass those that guard the server.
  if (!Object.hasOwn(socket, "bytesWritten")) Reflect.defineProperty(socket, "bytesWritten", NEVER_ZERO);
  socket.on("finish", onFinish);
  socket.on("end", onEnd);
  socket.on("close", onEnd);
  const stopListening = onAbort(ending, () => controller.abort(ending.reason));
  // An already destroyed socket may emit no further events.
  if (socket.destroyed) onEnd();
  return {
    signal: controller.signal,
    stop: () => {
      socket.off("finish", onFinish);
      socket.off("end", onEnd);
      socket.off("close", onEnd);
      stopListening();
    },
  };
}
