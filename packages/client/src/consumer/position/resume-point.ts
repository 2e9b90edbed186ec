import type { MessageId } from "@pulsewire/protocol";
import type { StartPosition } from "./start-position.ts";

const EARLIEST: StartPosition = { kind: "earliest" };

/**
 * Where a non-durable subscription starts, and resumes after a reconnect. A durable one uses this only for filtering
 * after a seek, because the broker stores its position.
 */
export class ResumePoint {
  #start: StartPosition | undefined;
  #subscribeFrom: StartPosition | undefined;
  #rollbackSec: number | undefined;

  /**
   * @param start undefined to use the subscription's initial position
   * @param rollbackSec starts this many seconds in the past instead
   */
  constructor(start: StartPosition | undefined, rollbackSec: number | undefined) {
    this.#start = start;
    this.#subscribeFrom = start;
    this.#rollbackSec = rollbackSec;
  }

  /** The position used for filtering and for `hasMessageAvailable`. */
  get start(): StartPosition {
    return this.#start ?? EARLIEST;
  }

  /** The position sent in SUBSCRIBE: `start`, or the earlier first chunk of an unread message. */
  get subscribeFrom(): StartPosition | undefined {
    return this.#subscribeFrom;
  }

  /** Whether the position depends on when the broker handles SUBSCRIBE. */
  get isRelative(): boolean {
    return this.#subscribeFrom === undefined || this.#subscribeFrom.kind === "latest";
  }

  /** `start_message_rollback_duration_sec`, until there is a position to resume from. */
  get rollbackSec(): number | undefined {
    return this.#rollbackSec;
  }

  moveTo(position: StartPosition): void {
    this.#start = position;
    this.#subscribeFrom = position;
    this.#rollbackSec = undefined;
  }

  /**
   * Sets the position for the next SUBSCRIBE after a disconnect.
   *
   * @param firstChunks first chunks of unread messages, which may precede the position
   */
  resumeAt(position: StartPosition, firstChunks: readonly (MessageId | undefined)[]): void {
    this.moveTo(position);
    if (position.kind !== "id") return;
    let oldest = position.id.firstChunkMessageId ?? position.id;
    for (const first of firstChunks) {
      if (first?.isBefore(oldest) !== true) continue;
      oldest = first;
      this.#subscribeFrom = { kind: "id", id: oldest, isInclusive: true };
    }
  }
}
