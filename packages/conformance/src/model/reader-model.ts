import { ok } from "node:assert/strict";
import type { Message, MessageId } from "@pulsewire/client";
import { hasValue, isExpected, isVisible, type Model, startOf, type Tracked } from "./model.ts";

/** Where a reader starts. A time is known only to lie between the call that set it and that call's result. */
export type Start =
  | { readonly kind: "earliest" }
  | { readonly kind: "message"; readonly m: Tracked; readonly id: MessageId; readonly isInclusive: boolean }
  | {
      readonly kind: "latest" | "timestamp" | "rollback";
      readonly fromMs: number;
      toMs: number;
      readonly isInclusive: boolean;
    };

/** Whether the message goes to the main topic, which is the one that readers read. */
export const isOnMainTopic = (m: Tracked): boolean => m.source === undefined && !m.producer.usesSecondTopic;
const positionOf = (m: Tracked): MessageId | undefined => m.id ?? m.receipt?.id;
const partitionOf = ({ partitionIndex }: MessageId): number => Math.max(partitionIndex, 0);

/** Says what one reader or table view must see and may see. */
export class ReaderModel {
  readonly #model: Model;
  readonly #start: Start;
  readonly #seen = new Set<Tracked>();
  readonly #lastIds = new Map<number, MessageId>();

  constructor(model: Model, start: Start) {
    this.#model = model;
    this.#start = start;
  }

  read(message: Message<unknown>): void {
    const m = this.#model.identify(message);
    const id = message.messageId;
    const last = this.#lastIds.get(partitionOf(id));
    ok(last === undefined || last.isBefore(id), `a reader saw #${m.n} at ${id.toString()} after ${last?.toString()}`);
    ok(!this.#isBeforeStart(m, id, last === undefined), `a reader saw #${m.n}, which is before its start`);
    this.#lastIds.set(partitionOf(id), id);
    this.#seen.add(m);
  }

  /** Returns the messages from the start on that are certain to be readable now. */
  readable(): Tracked[] {
    const isBlocked = this.#model.hasUnfinishedTransaction;
    const isReadable = (m: Tracked): boolean => m.id !== undefined || (m.send === "stored" && !isBlocked);
    return this.#model.messages.filter(
      (m) => isOnMainTopic(m) && isExpected(m) && isReadable(m) && this.#isAfterStart(m),
    );
  }

  findUnseen(messages: readonly Tracked[]): Tracked | undefined {
    return messages.find((m) => !this.#seen.has(m));
  }

  /** Whether the topic may have an entry that the reader has not seen, readable or not. */
  get mayHaveUnseenEntry(): boolean {
    const isUnseen = (m: Tracked): boolean =>
      !this.#seen.has(m) || m.resends.isGranted || m.producer.chunking !== "off";
    return this.#model.messages.some((m) => isOnMainTopic(m) && m.send !== "rejected" && isUnseen(m));
  }

  /** Each key must have the value of its last message in `readable`, or of one that may be later. */
  checkTable(table: ReadonlyMap<string, unknown>, readable: readonly Tracked[]): void {
    for (const key of new Set([...table.keys(), ...readable.flatMap((m) => m.spec.key ?? [])])) {
      const known = readable.filter((m) => m.spec.key === key).flatMap((m) => positionOf(m) ?? []);
      const mayBeLast = (m: Tracked): boolean =>
        m.resends.isGranted || !known.some((id) => positionOf(m)?.isBefore(id) === true);
      const matches = (m: Tracked): boolean => (table.has(key) ? hasValue(m, table.get(key)) : isEmpty(m));
      const candidates = this.#model.messages.filter((m) => isOnMainTopic(m) && m.spec.key === key && mayBeLast(m));
      const isMatch = candidates.some((m) => isVisible(m) && matches(m));
      ok(
        isMatch,
        `a table view does not have the last value of ${key}, which is one of ${candidates.map((m) => `#${m.n}`).join()}`,
      );
    }
  }

  #isBeforeStart(m: Tracked, id: MessageId, isFirst: boolean): boolean {
    const start = this.#start;
    if (start.kind === "earliest") return false;
    if (start.kind === "message") {
      if (partitionOf(id) !== partitionOf(start.id)) return false;
      return start.isInclusive ? id.isBefore(start.id) : !id.isAfter(start.id);
    }
    if (start.kind === "latest" && start.isInclusive && isFirst) return false;
    // The end of a topic is its last message that no open transaction hides.
    const mayHaveHidden = (x: Tracked): boolean =>
      isOnMainTopic(x) && x.transaction !== undefined && (x.transaction.endedAt ?? start.fromMs) >= start.fromMs;
    const latestBehindTransaction = start.kind === "latest" && this.#model.messages.some(mayHaveHidden);
    return !m.resends.passes(m.receipt === undefined || m.receipt.at >= start.fromMs, { latestBehindTransaction });
  }

  #isAfterStart(m: Tracked): boolean {
    const start = this.#start;
    if (start.kind === "earliest") return true;
    if (start.kind === "message") {
      const id = positionOf(m);
      if (m === start.m) return start.isInclusive;
      // A message whose first chunk is before the start cannot be assembled.
      return id !== undefined && (partitionOf(id) !== partitionOf(start.id) || startOf(id).isAfter(start.id));
    }
    return (start.kind === "latest" ? m.sentAt : this.#publishTimeOf(m)) > start.toMs;
  }

  /** A batch has the publish time of its first message. */
  #publishTimeOf(m: Tracked): number {
    const id = positionOf(m);
    const isSameEntry = (other: MessageId | undefined): boolean =>
      id !== undefined &&
      other?.ledgerId === id.ledgerId &&
      other.entryId === id.entryId &&
      partitionOf(other) === partitionOf(id);
    const batch = this.#model.messages.filter((x) => x.producer === m.producer && isSameEntry(positionOf(x)));
    return Math.min(m.sentAt, ...batch.map((x) => x.sentAt));
  }
}

/** An empty payload removes its key. */
const isEmpty = ({ value }: Tracked): boolean => (value as { readonly length?: number }).length === 0;
