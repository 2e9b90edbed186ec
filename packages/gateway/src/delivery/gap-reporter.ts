import type { Message, MessageId } from "@pulsewire/client";
import type { SkippedEntries } from "@pulsewire/client/internal";
import { isNonPersistent, type ReaderReport, type ReaderReportJson } from "@pulsewire/protocol/internal";
import type { Peer } from "../peer/peer.ts";
import { ReaderPositions, type ReaderPositionsOptions, type RequestedStart } from "./reader-positions.ts";

/** How often a reader that is behind asks the broker for the end of its partitions. */
const CHECK_INTERVAL_MS = 10_000;

export interface GapReporterOptions extends ReaderPositionsOptions {
  readonly skipped: SkippedEntries;
  readonly receiverQueueSize: number;
}

/** Reads for a client with `reportGaps`, and sends it positions and gaps in order with the messages. */
export class GapReporter {
  readonly #options: GapReporterOptions;
  /** Undefined for a non-persistent topic. */
  readonly #positions: ReaderPositions | undefined;
  readonly #closed: AbortController = new AbortController();
  /** Reports from before the upgrade. */
  readonly #unsent: string[] = [];
  #peer: Peer | undefined;
  #timer: NodeJS.Timeout | undefined;
  #needsPositions = false;
  #isStarted = false;
  #isConnected = true;
  #isBehind = false;
  #isWaiting = false;
  /** One gap stands for all unreadable entries up to the next message. */
  #hasReportedSkip = false;

  constructor(options: GapReporterOptions) {
    this.#options = options;
    const { reader, skipped } = options;
    if (!isNonPersistent(reader.topic)) this.#positions = new ReaderPositions(options, (report) => this.#send(report));
    skipped.onAdded = () => {
      if (this.#isWaiting) this.#reportTrailingSkips();
    };
    reader.on("stateChange", ({ state }) => {
      if (state === "reconnecting") {
        this.#isConnected = false;
        this.#positions?.onDisconnected();
      } else if (state === "ready" && !this.#isConnected) {
        this.#isConnected = true;
        if (this.#positions === undefined) this.#send({ gap: "UNKNOWN_POSITION" });
        else if (this.#isStarted) void this.#check();
      }
    });
  }

  /** Whether the client has yet to send the positions for {@link resumeAt}. */
  get needsPositions(): boolean {
    return this.#needsPositions;
  }

  async start(start: RequestedStart, signal: AbortSignal): Promise<void> {
    if (this.#positions === undefined) this.#send({ start: [] });
    else await this.#positions.start(start, signal);
    this.#isStarted = true;
    this.#scheduleCheck();
  }

  /** Takes the place of {@link start} if the client's positions do not fit into a URL. */
  askForPositions(): void {
    this.#needsPositions = true;
    this.#send({ needsPositions: true });
  }

  async resumeAt(ids: ReadonlyMap<number, MessageId>): Promise<void> {
    const { signal } = this.#closed;
    this.#needsPositions = false;
    await this.#positions?.seek(ids, signal);
    await this.start(ids, signal);
  }

  open(peer: Peer): void {
    this.#peer = peer;
    for (const text of this.#unsent.splice(0)) peer.send(text);
  }

  /** Returns the next message, after reporting any gap before it. */
  async next(): Promise<Message<Uint8Array>> {
    const { reader, skipped } = this.#options;
    this.#reportTrailingSkips();
    this.#isWaiting = reader.queuedMessages === 0;
    if (this.#isWaiting && this.#positions === undefined) this.#isBehind = false;
    const message = await reader.readNext();
    this.#isWaiting = false;
    if (skipped.takeUpTo(message, this.#isUnread)) this.#reportSkip();
    this.#hasReportedSkip = false;
    const checking = this.#positions?.advance(
      message.messageId,
      this.#isConnected && !this.#isBehind,
      this.#closed.signal,
    );
    if (checking !== undefined) await checking;
    this.#scheduleCheck();
    return message;
  }

  /** Call when delivery continues after waiting for the client. */
  onResumed(): void {
    const { reader, receiverQueueSize } = this.#options;
    if (this.#isBehind) return;
    if (this.#positions !== undefined) this.#isBehind = reader.queuedMessages > 0;
    // Permits return half a queue at a time, and a non-persistent topic drops the messages that have none.
    else if (2 * reader.queuedMessages > receiverQueueSize) {
      this.#isBehind = true;
      this.#send({ gap: "FELL_BEHIND" });
    }
  }

  close(): void {
    this.#closed.abort();
    clearTimeout(this.#timer);
  }

  /** A broker resends the entry at the start position, which may be unreadable or the last chunk of a message. */
  readonly #isUnread = (id: MessageId): boolean => this.#positions?.isBeforeStart(id) !== true;

  #reportTrailingSkips(): void {
    const { reader, skipped } = this.#options;
    if (reader.queuedMessages === 0 && skipped.takeAll(this.#isUnread)) this.#reportSkip();
  }

  #reportSkip(): void {
    if (!this.#hasReportedSkip) this.#send({ gap: "UNREADABLE" });
    this.#hasReportedSkip = true;
  }

  #scheduleCheck(): void {
    if (this.#timer !== undefined || this.#positions?.hasUnchecked !== true || this.#closed.signal.aborted) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      void this.#check();
    }, CHECK_INTERVAL_MS).unref();
  }

  async #check(): Promise<void> {
    const { reader } = this.#options;
    if (this.#isWaiting) this.#isBehind = false;
    if (!this.#isConnected || this.#positions?.hasUnchecked !== true) return;
    try {
      await this.#positions.checkEnds(this.#closed.signal);
    } catch {
      // After any other failure, the next check tries again.
      if (reader.state === "closing" || reader.state === "closed") this.#peer?.end(1011, "failed to resume the reader");
    }
    this.#scheduleCheck();
  }

  #send(report: ReaderReport): void {
    const text = JSON.stringify({ report } satisfies ReaderReportJson);
    if (this.#peer === undefined) this.#unsent.push(text);
    else this.#peer.send(text);
  }
}
