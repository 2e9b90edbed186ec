import type { PartSetup } from "../part.ts";

export const DURABLE = { subscription: "service", subscriptionInitialPosition: "Earliest" } as const;

/** Repeats `receive` in the background, until it fails or the cell ends. */
export function receiveAll({ seen, signal }: PartSetup, receive: () => Promise<unknown>): void {
  const repeat = async (): Promise<void> => {
    while (!signal.aborted) await receive();
  };
  repeat().catch(seen.onFailure);
}
