import { type FrameHook, type ProxiedFrame, pass } from "./frame-hook.ts";

/** Returns a hook that forwards the SEND frames of different producers in turn, as if each had its own connection. */
export function interleaveSends(): FrameHook {
  const queues = new Map<string, Pick<ProxiedFrame, "connection" | "bytes">[]>();
  const flush = (): void => {
    while (queues.size > 0) {
      for (const [producer, queue] of queues) {
        const frame = queue.shift();
        if (frame === undefined) queues.delete(producer);
        else frame.connection.inject("toBroker", frame.bytes);
      }
    }
  };
  return ({ command, connection, direction, bytes }) => {
    if (command.type !== "SEND") {
      if (direction === "toBroker") flush();
      return pass;
    }
    if (queues.size === 0) setTimeout(flush, 5);
    const producer = String(command.body.producerId);
    queues.set(producer, [...(queues.get(producer) ?? []), { connection, bytes: Buffer.from(bytes) }]);
    return { kind: "drop" };
  };
}
