import type { Reader } from "./reader.ts";

/** Resolves once all of a reader's partitions are back, or it has ended. */
export async function untilReconnected(reader: Pick<Reader<unknown>, "state" | "on">): Promise<void> {
  if (reader.state !== "reconnecting") return;
  await new Promise<void>((resolve) => {
    const stop = reader.on("stateChange", ({ state }) => {
      if (state === "reconnecting") return;
      stop();
      resolve();
    });
  });
}
