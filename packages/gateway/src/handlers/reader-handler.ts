import type { Reader } from "@pulsewire/client";
import {
  formatEndOfTopic,
  formatReaderStart,
  parseBoundedJson,
  parseReaderCommand,
} from "@pulsewire/protocol/websocket";
import { DeliveryLoop } from "../delivery/delivery-loop.ts";
import type { GapReporter } from "../delivery/gap-reporter.ts";
import { ReaderWindow } from "../delivery/reader-window.ts";
import type { Peer } from "../peer/peer.ts";
import type { SessionStatistics } from "../statistics/session-statistics.ts";
import { closeCodeOf } from "./close-code.ts";
import { javaExceptionText } from "./java-exception.ts";
import { parseStartAfter } from "./reader-start.ts";
import type { SessionHandler } from "./session-handler.ts";

export interface ReaderHandlerOptions {
  readonly reader: Reader<Uint8Array>;
  /** Set if the client asked for gaps. */
  readonly gaps: GapReporter | undefined;
  /** Whether the client asked for `isNull`. */
  readonly reportsNull: boolean;
  /** Collects the ids of unreadable entries until the next message reports them. */
  readonly skippedIds: string[];
  readonly subscription: string;
  /** Maximum number of unconfirmed messages. */
  readonly receiverQueueSize: number;
  /** The start position to report to the client, if it asked for one. */
  readonly startAfter: readonly string[] | undefined;
  /** Aborted to close without waiting for the broker. */
  readonly forceClose: AbortSignal;
}

/** Delivers a reader's messages. Every client command except `isEndOfTopic` confirms one message. */
export class ReaderHandler implements SessionHandler {
  readonly kind = "reader";
  readonly #reader: Reader<Uint8Array>;
  readonly #gaps: GapReporter | undefined;
  readonly #reportsNull: boolean;
  readonly #subscription: string;
  readonly #startAfter: readonly string[] | undefined;
  readonly #skippedIds: string[];
  readonly #window: ReaderWindow;
  readonly #forceClose: AbortSignal;
  #peer: Peer | undefined;
  #loop: DeliveryLoop | undefined;

  constructor({
    reader,
    gaps,
    reportsNull,
    skippedIds,
    subscription,
    receiverQueueSize,
    startAfter,
    forceClose,
  }: ReaderHandlerOptions) {
    this.#startAfter = startAfter;
    this.#forceClose = forceClose;
    this.#skippedIds = skippedIds;
    this.#reader = reader;
    this.#gaps = gaps;
    this.#reportsNull = reportsNull;
    this.#subscription = subscription;
    this.#window = new ReaderWindow(receiverQueueSize);
  }

  get topic(): string {
    return this.#reader.topic;
  }

  open(peer: Peer): void {
    this.#peer = peer;
    if (this.#startAfter !== undefined) peer.send(formatReaderStart(this.#startAfter));
    this.#gaps?.open(peer);
    if (this.#gaps?.needsPositions !== true) this.#deliverTo(peer);
  }

  async #resume(peer: Peer, text: string): Promise<void> {
    try {
      const { startAfter } = parseBoundedJson(text) as { readonly startAfter?: unknown };
      await this.#gaps?.resumeAt(parseStartAfter(String(startAfter)));
      this.#deliverTo(peer);
    } catch {
      peer.end(1011, "failed to resume the reader from startAfter");
    }
  }

  #deliverTo(peer: Peer): void {
    this.#loop = new DeliveryLoop({
      peer,
      window: this.#window,
      skippedIds: this.#skippedIds,
      reportsNull: this.#reportsNull,
      receive: () => this.#gaps?.next() ?? this.#reader.readNext(),
      onResumed: () => this.#gaps?.onResumed(),
      onFailed: (error) => peer.end(1011, javaExceptionText(error)),
    });
    this.#loop.run();
  }

  onText(text: string): void {
    const command = parseReaderCommand(text);
    switch (command.kind) {
      case "is-end-of-topic":
        this.#peer?.send(formatEndOfTopic(this.#reader.hasReachedEndOfTopic));
        return;
      case "confirm":
        if (this.#peer !== undefined && this.#gaps?.needsPositions === true) void this.#resume(this.#peer, text);
        this.#window.onConfirmed();
        this.#loop?.run();
        return;
      case "refused":
        this.#peer?.end(closeCodeOf(command), command.reason);
        return;
    }
  }

  settled(): Promise<void> {
    return Promise.resolve();
  }

  /** The client tracks its own position, so there is nothing to wait for. */
  stop(): Promise<void> {
    return Promise.resolve();
  }

  statistics(): SessionStatistics {
    return {
      subscriptionName: this.#subscription,
      subscriptionType: "Exclusive",
      numberOfMsgDelivered: this.#loop?.delivered ?? 0,
    };
  }

  async close(): Promise<void> {
    this.#gaps?.close();
    await this.#reader.close({ signal: this.#forceClose }).catch(() => {});
  }
}
