import { encodeMessageMetadata, readPayloadPart } from "@pulsewire/protocol";
import { isRetryTopic, ManualClock } from "@pulsewire/protocol/internal";
import type { Position } from "../../position/position.ts";
import { Entry } from "../../storage/entry.ts";
import { systemClock } from "../../util/clock.ts";
import type { Consumer } from "../consumer/consumer.ts";
import { PositionMap } from "../cursor/position-map.ts";
import { DelayedEntries } from "./delayed-entries.ts";
import type { DispatchHost } from "./dispatch-source.ts";

/** A client may release a retry that is nearly due before a second copy arrives, and would then deliver both. */
const MIN_RESEND_MS = 500;

/**
 * The entries whose delay a test has ended, with `waitUntilHandled` or with its own clock. Pulsewire's client holds a
 * retry until its delivery time, so these entries are sent without one.
 */
export class SkippedDelays {
  readonly #host: DispatchHost;
  readonly #unacknowledged: (consumer: Consumer) => Iterable<Entry>;
  readonly #consumers: () => readonly Consumer[];
  readonly #skipped = new PositionMap<true>();
  /** The retries that were sent before their time on a manual clock, which their consumer does not see. */
  readonly #sentEarly: DelayedEntries;
  /** Set once such a retry has named this subscription, as retries do in a topic with a custom name. */
  #hasOwnRetries = false;

  /**
   * @param consumers returns the consumers that receive entries
   * @param unacknowledged returns the entries that a consumer was sent and has not acknowledged
   */
  constructor(
    host: DispatchHost,
    consumers: () => readonly Consumer[],
    unacknowledged: (consumer: Consumer) => Iterable<Entry>,
  ) {
    const { clock } = host.core;
    this.#host = host;
    this.#consumers = consumers;
    this.#unacknowledged = unacknowledged;
    this.#sentEarly = new DelayedEntries(clock, () => {
      this.#sentEarly.takeDue(() => {});
      this.releaseHeld(clock.now());
    });
  }

  add(ledgerId: number, entryId: number): void {
    this.#skipped.set(ledgerId, entryId, true);
  }

  has({ ledgerId, entryId }: Position): boolean {
    return this.#skipped.has(ledgerId, entryId);
  }

  clear(): void {
    this.#skipped.clear();
    this.#sentEarly.clear();
  }

  /** Returns the entry as a consumer should get it. */
  toSend(entry: Entry, nowMs: number): Entry {
    const { metadata, position } = entry;
    const { clock } = this.#host.core;
    if (metadata.deliverAtTime === undefined) return entry;
    if (this.has(position)) return withoutDeliveryTime(entry);
    if (clock === systemClock) return entry;
    if (metadata.deliverAtTime <= nowMs) {
      if (isRetry(entry)) this.add(position.ledgerId, position.entryId);
      return withoutDeliveryTime(entry);
    }
    if (clock instanceof ManualClock && isRetry(entry)) {
      this.#hasOwnRetries ||= isCopyOf(entry, this.#host.name);
      this.#sentEarly.add(Number(metadata.deliverAtTime), position.ledgerId, position.entryId);
    }
    return entry;
  }

  /** Ends the delays, up to that time, of the retries that consumers hold. They replace each with the copy that this sends. */
  releaseHeld(untilMs: number = Number.POSITIVE_INFINITY): void {
    const { topic, name, core } = this.#host;
    if (!this.#hasOwnRetries && !isRetryTopic(topic.name.toString(), name)) return;
    for (const consumer of this.#consumers()) {
      // Other clients deliver an early retry at once.
      if (!consumer.connection.clientVersion.startsWith("Pulsewire-")) continue;
      for (const entry of this.#unacknowledged(consumer)) {
        if (!this.#isHeld(entry, untilMs)) continue;
        this.add(entry.position.ledgerId, entry.position.entryId);
        consumer.send(withoutDeliveryTime(entry), 1, undefined, 0, core.clock.now());
      }
    }
  }

  #isHeld(entry: Entry, untilMs: number): boolean {
    const { deliverAtTime = 0, numChunksFromMsg = 1 } = entry.metadata;
    if (deliverAtTime <= systemClock.now() + MIN_RESEND_MS || deliverAtTime > untilMs) return false;
    // A client would discard repeated chunks.
    return isRetry(entry) && !this.has(entry.position) && numChunksFromMsg <= 1 && entry.messageCount <= 1;
  }
}

function isRetry({ metadata }: Entry): boolean {
  return metadata.properties?.some(({ key }) => key === "RECONSUMETIMES") === true;
}

function isCopyOf({ metadata }: Entry, subscription: string): boolean {
  const mark = metadata.properties?.find(({ key }) => key === "PULSEWIRE_COPY");
  return mark?.value.endsWith(` ${subscription}`) === true;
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
