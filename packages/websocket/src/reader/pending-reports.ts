import { type Clock, Gap, type ReaderReport } from "@pulsewire/protocol/internal";
import type { ReadPosition } from "./read-position.ts";
import type { ReaderGap } from "./reader.ts";

/** Holds each report of a position or a gap until the application has read the messages that arrived before it. */
export class PendingReports {
  readonly #position: ReadPosition;
  readonly #clock: Clock;
  readonly #emit: (gap: ReaderGap) => void;
  readonly #gaps: Set<ReaderGap["code"]> = new Set();
  #pending: { readonly report: ReaderReport; readonly dueAt: number }[] = [];
  #taken = 0;

  constructor(position: ReadPosition, clock: Clock, emit: (gap: ReaderGap) => void) {
    this.#position = position;
    this.#clock = clock;
    this.#emit = emit;
  }

  /** @param queued the number of unread messages */
  add(report: ReaderReport, queued: number): void {
    const dueAt = this.#taken + queued;
    const last = this.#pending.at(-1);
    // The window does not limit invalid values, so one report stands for a run of them.
    const isRepeat = report.gap === "INVALID_VALUE" && last?.report.gap === report.gap && last.dueAt === dueAt;
    if (queued === 0) this.#apply(report);
    else if (!isRepeat) this.#pending.push({ report, dueAt });
  }

  /** Call just before a message is returned. */
  onTaken(): void {
    this.#emitGaps();
    this.#taken += 1;
    while (this.#pending[0]?.dueAt === this.#taken) this.#apply(this.#pending.shift()?.report ?? {});
  }

  /** Call when the unread messages are dropped. The next session finds the same gaps. */
  clear(): void {
    this.#pending = [];
  }

  #apply({ start, moved = [], gap }: ReaderReport): void {
    if (start !== undefined) this.#position.pin(start);
    for (const messageId of moved) this.#position.reached(messageId);
    if (gap === undefined) return;
    this.#gaps.add(gap);
    // Lets the application get the previous message first, or add its listener to a new reader.
    this.#clock.setTimeout(() => this.#emitGaps(), 0);
  }

  #emitGaps(): void {
    for (const code of this.#gaps) {
      this.#gaps.delete(code);
      this.#emit(new Gap(code));
    }
  }
}
