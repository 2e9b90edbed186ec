import { MemoryBufferIsFullError } from "@pulsewire/client";
import { queueMicrotask, SEND_HEAP_IS_FULL, SendAccount } from "@pulsewire/protocol/internal";
import { CALL_BYTES, SHARE_OF_FREE } from "./event-publisher.ts";

interface Burst {
  readonly account: SendAccount;
  /** Shared by the refused calls, whose stack traces would otherwise fill the heap. */
  refusal: MemoryBufferIsFullError | undefined;
  refusedEvents: number;
}

type OnRefused = (topic: string, error: MemoryBufferIsFullError) => void;

/**
 * Limits the calls of one synchronous burst. They reach the `EventPublisher` only after the burst has ended, and could
 * fill the heap before it refuses any.
 */
export class EventBursts {
  readonly #onRefused: OnRefused;
  readonly #byTopic: Map<string, Burst> = new Map();

  /** @param onRefused called for each refused event, once the burst has ended */
  constructor(onRefused: OnRefused) {
    this.#onRefused = onRefused;
  }

  /** Counts a call, or returns its error if the heap has no room for it. */
  add(topic: string, events: number): MemoryBufferIsFullError | undefined {
    if (this.#byTopic.size === 0) queueMicrotask(() => this.#end());
    let burst = this.#byTopic.get(topic);
    if (burst === undefined) {
      burst = { account: new SendAccount(), refusal: undefined, refusedEvents: 0 };
      this.#byTopic.set(topic, burst);
    }
    if (burst.account.admits(CALL_BYTES, SHARE_OF_FREE)) {
      burst.account.add(CALL_BYTES);
      return undefined;
    }
    burst.refusedEvents += events;
    burst.refusal ??= new MemoryBufferIsFullError(SEND_HEAP_IS_FULL, { topic });
    return burst.refusal;
  }

  #end(): void {
    // A listener may start the next burst.
    const bursts = [...this.#byTopic];
    this.#byTopic.clear();
    for (const [, { account }] of bursts) account.add(-account.bytes);
    for (const [topic, { refusal, refusedEvents }] of bursts) {
      if (refusal === undefined) continue;
      for (let count = 0; count < refusedEvents; count++) this.#onRefused(topic, refusal);
    }
  }
}
