import type { MessageId, Reader } from "@pulsewire/client";
import { Deferred, partitionOf } from "@pulsewire/protocol/internal";
import { isFloor } from "./floor-id.ts";
import type { ReadPositions } from "./read-positions.ts";

/** Collects the new positions of a reader that finds another history. Its sessions then continue with new readers. */
export class HistoryMoves {
  readonly #moves: Map<number, MessageId> = new Map();
  readonly #complete: Deferred<void> = new Deferred();
  /** Resolves after a change, once every partition has reconnected or the reader has ended. */
  readonly complete: Promise<void> = this.#complete.promise;

  /** A test double may have no events. */
  constructor(reader: Partial<Pick<Reader<unknown>, "on">>) {
    reader.on?.("historyChange", ({ topic, resumesAfter }) => this.#moves.set(partitionOf(topic), resumesAfter));
    reader.on?.("stateChange", ({ state }) => {
      if (this.hasChanged && state !== "reconnecting") this.#complete.resolve();
    });
  }

  /** From then on, the reader's messages cannot be compared with a session's positions. */
  get hasChanged(): boolean {
    return this.#moves.size > 0;
  }

  applyTo(positions: ReadPositions, startsOver: boolean): void {
    // A partition without messages may not notice the change. Its first message is a safe start in any history.
    for (const [index, id] of positions) if (isFloor(id) || id.entry < 0) positions.delete(index);
    for (const [index, id] of this.#moves) {
      if (startsOver || id.entry < 0) positions.delete(index);
      else positions.set(index, id);
    }
  }
}
