import { isRetryTopic } from "@pulsewire/protocol/internal";
import { compareEntries, type EntryPosition } from "../../../consumer/entry-map.ts";
import type { ReceivedEntry } from "../../../consumer/receiving/received-message.ts";
import { activeMessagesOf } from "../../plan/handling-plan.ts";
import type { RuleContext } from "../../rule.ts";

/** A pause of this length gives another instance the time to receive an entry and crash. */
export const PAUSE_MS = 100;

/** Ending a process takes at least this long. */
const FASTEST_CRASH_MS = 2;

/**
 * The period over which delivery times are compared. An entry is late if it took longer to arrive than all others in
 * the current period and the one before.
 */
const PERIOD_MS = 500;

/** After this many entries with consecutive positions, this instance is assumed to be the partition's only consumer. */
const CONSECUTIVE_WHEN_ALONE = 16;

/**
 * Estimates how much finished work loses its acknowledgements in a crash. That work is redelivered ahead of the entry
 * that caused the crash.
 */
const LOST_ACKS = { entries: 16, workMs: 40 } as const;

/** Limits the entries of one takeover, and so the size of the crash record that marks them. */
const MAX_ENTRIES = 4000;

/** The latest arrivals from one partition, whose entries should arrive in order. */
interface Track {
  last: EntryPosition;
  arrivedAtMs: number;
  consecutive: number;
  /** Set while the arriving entries may belong to a takeover. */
  takeover: { readonly publishedBy: number; entries: number; messages: number } | undefined;
}

/**
 * Detects takeovers: runs of entries that the broker may be redelivering because another instance has crashed. The
 * broker does not count such a redelivery, so it must be inferred. A takeover arrives first on a connection, out of
 * order, or else after a pause in which nothing newer arrived.
 *
 * Only retries and the entries of a takeover are recorded, so a crash goes uncounted in these cases:
 * - The instances are busy, and the process is killed within `PAUSE_MS` of the delivery, for example by a fault in
 *   native code. An uncaught exception or `process.exit()` during a call is delayed by 150 ms, and so is counted.
 * - The message moves to another instance during its call, as when an instance joins a Failover subscription.
 * - The producer's clock is ahead of the instance's, so a redelivered message looks newly published.
 * - The message has a delivery delay, and other delayed messages keep arriving without a pause.
 *
 * A busy instance with quick jobs therefore writes almost no records, and nor does the only consumer of its partitions.
 * Instances that share a quiet topic or run slow jobs write up to two for each message or producer's batch.
 */
export class Takeovers {
  readonly #context: RuleContext;
  readonly #tracks: WeakMap<object, Track> = new WeakMap();
  /** Tracks messages with a delivery delay separately. They are out of order anyway, so only their pauses count. */
  readonly #delayedTracks: WeakMap<object, Track> = new WeakMap();
  #arrivedAtMs = Number.NEGATIVE_INFINITY;
  #periodEndMs = 0;
  #highestAgeMs = Number.NEGATIVE_INFINITY;
  #earlierHighestAgeMs = Number.NEGATIVE_INFINITY;

  constructor(context: RuleContext) {
    this.#context = context;
  }

  /** Forgets a partition's arrivals. Call when the broker has taken its entries back, and may deliver others. */
  reset(source: object): void {
    this.#tracks.delete(source);
    this.#delayedTracks.delete(source);
  }

  /** Returns whether the entry may come from a crashed instance. Call once for each entry, as it arrives. */
  includes(received: ReceivedEntry<unknown>): boolean {
    const { plan, services } = this.#context;
    const { source, metadata, ledger, entry } = received;
    const isDelayed = Number(metadata.deliverAtTime ?? 0) > 0;
    const tracks = isDelayed ? this.#delayedTracks : this.#tracks;
    const known = tracks.get(source);
    // Retries are always included: their order shows nothing, and a job that `shareWork` has moved to the retry topic
    // may come from a batch that has crashed already.
    if (received.redeliveryCount > 0) return true;
    if (known === undefined && isRetryTopic(source.topic, plan.options.subscription)) return true;

    const nowMs = services.clock.monotonicNow();
    const publishTime = Number(metadata.publishTime);
    const ageMs = services.clock.now() - publishTime;
    const track = known ?? { last: received, arrivedAtMs: nowMs, consecutive: 0, takeover: undefined };
    if (known === undefined) tracks.set(source, track);
    const isOutOfOrder = !isDelayed && compareEntries(received, track.last) <= 0;
    const isNext = ledger === track.last.ledger && Number(entry) === Number(track.last.entry) + 1;
    track.consecutive = isNext ? track.consecutive + 1 : 0;
    const followsPause = this.#followsPause(track, nowMs, ageMs) && track.consecutive < CONSECUTIVE_WHEN_ALONE;
    track.last = { ledger, entry };
    track.arrivedAtMs = this.#arrivedAtMs = nowMs;
    if (known === undefined || isOutOfOrder || followsPause) {
      track.takeover = { publishedBy: publishTime + Math.max(0, ageMs), entries: 0, messages: 0 };
    }
    return this.#continuesTakeover(track, received, publishTime);
  }

  #followsPause(track: Track, nowMs: number, ageMs: number): boolean {
    const pauseMs = nowMs - track.arrivedAtMs;
    if (ageMs >= PAUSE_MS) return pauseMs >= PAUSE_MS;
    // Short pauses are too common to treat each as a takeover. So a recently published entry needs a second sign: it is
    // late, or no partition has delivered anything for `PAUSE_MS`.
    return (this.#isLate(nowMs, ageMs) && pauseMs >= FASTEST_CRASH_MS) || nowMs - this.#arrivedAtMs >= PAUSE_MS;
  }

  #isLate(nowMs: number, ageMs: number): boolean {
    if (nowMs > this.#periodEndMs) {
      this.#periodEndMs = nowMs + PERIOD_MS;
      this.#earlierHighestAgeMs = this.#highestAgeMs;
      this.#highestAgeMs = Number.NEGATIVE_INFINITY;
    }
    const isLate = ageMs > Math.max(this.#highestAgeMs, this.#earlierHighestAgeMs);
    this.#highestAgeMs = Math.max(this.#highestAgeMs, ageMs);
    return isLate;
  }

  /**
   * Returns whether the entry is among the first ones of the current takeover. The cause of a crash is expected there,
   * because the crashed instance had not started the rest of its prefetch.
   */
  #continuesTakeover(track: Track, { source, batchSize }: ReceivedEntry<unknown>, publishTime: number): boolean {
    const { takeover } = track;
    if (takeover === undefined) return false;
    const { plan, workload } = this.#context;
    const active = activeMessagesOf(plan);
    // Entries that wait here, such as behind an earlier message of their key, were waiting in the other instance too.
    const waiting = workload.held.partitions.get(source)?.entries.length ?? 0;
    const lostAcks = Math.min(MAX_ENTRIES, (active * LOST_ACKS.workMs) / workload.times.nextMs);
    const maxEntries = Math.min(MAX_ENTRIES, active + LOST_ACKS.entries + 2 * waiting);
    if (takeover.entries >= maxEntries && takeover.messages >= lostAcks) track.takeover = undefined;
    takeover.entries += 1;
    takeover.messages += Math.max(1, batchSize);
    return track.takeover !== undefined && publishTime <= takeover.publishedBy;
  }
}
