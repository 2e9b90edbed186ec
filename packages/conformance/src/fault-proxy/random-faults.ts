import type { FaultProxy } from "./fault-proxy.ts";
import { type FrameAction, pass } from "./frame-hook.ts";

const HIT_TYPES = ["SEND", "SEND_RECEIPT", "MESSAGE", "ACK", "FLOW", "SUBSCRIBE", "PRODUCER", "SUCCESS", "CONNECTED"];

/** Returns a seeded generator of numbers in [0, 1) (mulberry32). */
export function seededRandom(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

/** Cuts, stalls or splits the proxy's traffic at random. Resolves once the fault has been applied. */
export async function randomFault(proxy: FaultProxy, random: () => number): Promise<void> {
  const pick = <T>(of: readonly T[]): T | undefined => of[Math.floor(random() * of.length)];
  const kind = random();
  const connection = pick(proxy.connections);
  if (kind < 0.15) proxy.cutAll();
  else if (kind < 0.3) proxy.cutAll({ reset: true });
  else if (kind < 0.7) await cutAtFrame(proxy, pick(HIT_TYPES) ?? "SEND", random());
  else if (kind < 0.85) {
    const direction = random() < 0.5 ? "toBroker" : "toClient";
    connection?.stall(direction);
    await new Promise((resolve) => setTimeout(resolve, 20 + random() * 100));
    connection?.resume(direction);
  } else {
    connection?.shape("toBroker", { chunkBytes: 1 + Math.floor(random() * 2000) });
    connection?.shape("toClient", { chunkBytes: 1 + Math.floor(random() * 2000) });
  }
}

/** Cuts the next frame of `type` at a fraction of its length. Gives up if no such frame arrives soon. */
async function cutAtFrame(proxy: FaultProxy, type: string, part: number): Promise<void> {
  let onHit = (): void => {};
  const isHit = new Promise<void>((resolve) => {
    onHit = resolve;
  });
  const remove = proxy.onFrame((frame): FrameAction => {
    if (frame.type !== type) return pass;
    remove();
    onHit();
    return { kind: "cut", bytes: Math.floor(part * (frame.bytes.length + 1)) };
  });
  await Promise.race([isHit, new Promise((resolve) => setTimeout(resolve, 200))]);
  remove();
}
