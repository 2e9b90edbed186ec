import { encodeMessageMetadata, readPayloadPart } from "@pulsewire/protocol";
import { isRetryTopic } from "@pulsewire/protocol/internal";
import type { Position } from "../../position/position.ts";
import { Entry } from "../../storage/entry.ts";
import { systemClock } from "../../util/clock.ts";
import type { Consumer } from "../consumer/consumer.ts";
import { PositionMap } from "../cursor/position-map.ts";
import type { DispatchHost } from "./dispatch-source.ts";

/** A client may release a retry that is nearly due before a second copy arrives, and would then deliver both. */
const MIN_RESEND_MS = 500;

/**
 * The entries whose delay a test has ended, with `waitUntilHandled` or with its own clock. Pulsewire's client holds a
 * retry until its delivery time, so these entries are sent without one.
 */
export class SkippedDelays {
  readonly #host: DispatchHost;
  readonly #skipped = new PositionMap<true>();

  constructor(host: DispatchHost) {
    this.#host = host;
  }

  add(ledgerId: number, entryId: number): void {
    this.#skipped.set(ledgerId, entryId, true);
  }

  has({ ledgerId, entryId }: Position): boolean {
    return this.#skipped.has(ledgerId, entryId);
  }

  clear(): void {
    this.#skipped.clear();
  }

  /** Returns the entry as a consumer should get it. */
  toSend(entry: Entry, nowMs: number): Entry {
    const { deliverAtTime } = entry.metadata;
    if (deliverAtTime === undefined) return entry;
    const isDueByTestClock = this.#host.core.clock !== systemClock && deliverAtTime <= nowMs;
    return isDueByTestClock || this.has(entry.position) ? withoutDeliveryTime(entry) : entry;
  }

  /** Whether the consumer holds the retries that it gets early. Other clients deliver them at once. */
  holdsRetries({ connection }: Consumer): boolean {
    const { topic, name } = this.#host;
    return connection.clientVersion.startsWith("Pulsewire-") && isRetryTopic(topic.name.toString(), name);
  }

  /** Ends the delay of a retry that the consumer holds. The client replaces it with the copy that this sends. */
  resend(consumer: Consumer, entry: Entry): void {
    const { deliverAtTime = 0, numChunksFromMsg = 1, properties } = entry.metadata;
    const nowMs = this.#host.core.clock.now();
    const isHeld =
      deliverAtTime > Math.max(nowMs, systemClock.now() + MIN_RESEND_MS) &&
      properties?.some(({ key }) => key === "RECONSUMETIMES") === true;
    // A client would discard repeated chunks.
    if (!isHeld || this.has(entry.position) || numChunksFromMsg > 1 || entry.messageCount > 1) return;
    this.add(entry.position.ledgerId, entry.position.entryId);
    consumer.send(withoutDeliveryTime(entry), 1, undefined, 0, nowMs);
  }
}

function withoutDeliveryTime({ position, bytes, brokerEntryMetadata, metadata }: Entry): Entry {
  const { deliverAtTime: _, ...rest } = metadata;
  const encoded = encodeMessageMetadata(rest);
  const payload = bytes.subarray(readPayloadPart(bytes, 0, bytes.length).metadataEnd);
  // The checksum is optional.
  const changed = Buffer.concat([Buffer.alloc(4), encoded, payload]);
  changed.writeUInt32BE(encoded.length);
  return new Entry(position, changed, brokerEntryMetadata, rest);
}
