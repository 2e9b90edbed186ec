import { type Int64, toInt64 } from "@pulsewire/protocol";
import { InvalidMessageError } from "../errors.ts";

export const INT64_MAX = 9223372036854775807n;

/** Tracks a producer's used and confirmed sequence ids. */
export class SequenceIds {
  #highestUsed: Int64 = -1;
  #lastConfirmed: Int64 = -1;
  #highestRepeated: Int64 = -1;
  #lastAtBroker: Int64 = -1;
  /** Whether the application chooses the ids, so that equal ids mean equal messages. */
  areExplicit = false;

  /** Highest id that the broker has confirmed; -1 before the first. */
  get lastConfirmed(): Int64 {
    return this.#lastConfirmed;
  }

  /** Continues after the configured initial id or, with deduplication, the broker's last id. */
  startAfter(id: Int64): void {
    this.#highestUsed = id;
    this.#lastConfirmed = id;
  }

  /** Records the broker's last id for this producer name, which another instance may have raised. */
  onAttached(lastSequenceId: Int64): void {
    this.#lastAtBroker = lastSequenceId;
    if (!this.areExplicit && lastSequenceId > this.#highestUsed) this.#highestUsed = lastSequenceId;
  }

  /** Whether the application may have published a message with this id before. */
  isRepeat(id: Int64): boolean {
    return id <= this.#highestRepeated || (this.areExplicit && id <= this.#lastAtBroker);
  }

  /** Returns the highest used id plus one. @throws InvalidMessageError after 2^63 - 1 */
  next(): Int64 {
    const highest = this.#highestUsed;
    if (typeof highest === "number" && highest < Number.MAX_SAFE_INTEGER) return highest + 1;
    if (BigInt(highest) >= INT64_MAX)
      throw new InvalidMessageError("the sequence id has reached its maximum of 2^63 - 1");
    return toInt64(BigInt(highest) + 1n);
  }

  /** Marks an id as used. Returns true if the broker may treat it as a duplicate. */
  use(id: Int64): boolean {
    if (id > this.#highestUsed) this.#highestUsed = id;
    else if (id > this.#highestRepeated) this.#highestRepeated = id;
    return this.isRepeat(id);
  }

  /** The broker has confirmed everything up to this id. */
  confirm(id: Int64): void {
    if (id > this.#lastConfirmed) this.#lastConfirmed = id;
  }
}
