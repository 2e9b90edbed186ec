import { RunningCall, Slots } from "@pulsewire/client/internal";
import { AsyncManualClock } from "@pulsewire/protocol/internal";

export type Properties = Record<string, string>;

type Listener = (message: { properties: Properties }) => void;

/** A control topic on which the test plays the caller, and a handler's slots. */
export function scriptCaller(concurrency = 1) {
  const clock = new AsyncManualClock();
  const listeners = new Map<Listener, string>();
  const control = {
    topic: "control",
    isReady: true,
    isRefused: false,
    changedAtMs: Number.NEGATIVE_INFINITY,
    open() {},
    listen(id: string, listener: Listener) {
      listeners.set(listener, id);
      return () => listeners.delete(listener);
    },
  };
  const work = { calls: [] as RunningCall[], queued: 0, drain: undefined as unknown };
  const slots = new Slots(concurrency, work, () => {});
  return {
    clock,
    control,
    work,
    slots,
    async publish(id: string, properties: Properties): Promise<void> {
      for (const [listener, wanted] of listeners) if (wanted === id) listener({ properties });
      await clock.advance(0);
    },
    startCall: (): RunningCall => {
      const call = new RunningCall(0, clock);
      work.calls.push(call);
      return call;
    },
    endCall: async (call: RunningCall): Promise<void> => {
      work.calls = work.calls.filter((other) => other !== call);
      slots.onEnded(call);
      await clock.advance(0);
    },
  };
}
