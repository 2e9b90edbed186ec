import type { Attempt, RunningCall, Slots } from "@pulsewire/client/internal";

/** One attempt. Each handler gets a fork of its call. */
export interface Delivery {
  readonly attempt: Attempt;
  readonly slots: Slots;
  readonly call: RunningCall;
}
