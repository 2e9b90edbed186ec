// Shared with the gateway's readers. A gap's JSON form is the data of a `pulsewire-gap` event.
import type { Message, MessageId } from "@pulsewire/client";
import { Gap } from "@pulsewire/protocol/internal";
import type { Positions } from "./positions.ts";

export { SkippedEntries } from "@pulsewire/client/internal";
export { Gap };

/** The last entry of a partition that the gap may include. */
interface GapEnd {
  readonly topic: string;
  readonly resumesAfter: Pick<MessageId, "ledgerId" | "entryId">;
}

/** A gap that knows where it ends, because a client of a shared reader may already have passed it. */
export class LocatedGap extends Gap {
  readonly #ends: readonly GapEnd[];

  constructor(code: Gap["code"], ends: readonly GapEnd[]) {
    super(code);
    this.#ends = ends;
  }

  static before(code: Gap["code"], { topic, messageId }: Message<unknown>): LocatedGap {
    const { ledgerId, entryId } = messageId.firstChunkMessageId ?? messageId;
    return new LocatedGap(code, [{ topic, resumesAfter: { ledgerId, entryId: entryId - 1n } }]);
  }

  affects(positions: Positions): boolean {
    return this.#ends.some(({ topic, resumesAfter }) => positions.isBefore(topic, resumesAfter));
  }
}
