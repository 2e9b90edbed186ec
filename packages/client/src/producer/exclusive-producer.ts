import { refusalOf } from "../faults/refusal-of.ts";
import type { ProducerOptions } from "./producer-options.ts";

type Access = Pick<ProducerOptions, "name" | "accessMode">;

/** Whether such a producer keeps out the same producer of another instance. */
export function isExclusive({ name, accessMode = "Shared" }: Access): boolean {
  return name !== undefined || accessMode !== "Shared";
}

/** Checks an exclusive producer's topic, without disturbing or waiting for the instance that is being replaced. */
export async function tryWithoutExclusion(
  create: (access: Access) => Promise<{ close(): Promise<void> }>,
): Promise<void> {
  try {
    await (await create({ name: undefined, accessMode: "Shared" })).close();
  } catch (error) {
    // The topic may allow only the one producer.
    if (refusalOf(error)?.code !== "PRODUCER_BUSY") throw error;
  }
}
