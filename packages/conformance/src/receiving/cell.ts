import { basename } from "node:path";
import { Observations } from "./observations.ts";
import type { Part, PartControls, Properties } from "./part.ts";

/**
 * One message for each partition. `old` precedes the part's start by minutes. `before` and `unreplicated` arrive before
 * the disruption, but no other cluster gets `unreplicated`. `during` and `late` are stored while the part is away.
 */
export type Round = "old" | "before" | "unreplicated" | "during" | "late" | `after${number}`;

export interface Row {
  readonly name: string;
  readonly part: Part;
  /** 0 for a plain topic. */
  readonly partitionCount: number;
}

export interface TestMessage {
  readonly partition: string;
  readonly label: string;
  readonly key: string;
  readonly properties: Properties;
  /** These two are set when it is first published. A copy keeps them and the producer's name, as in replication. */
  sequenceId?: number;
  publishTime?: number | undefined;
}

/** One part on its own topic, with the messages that were published for it. */
export class Cell {
  readonly row: Row;
  readonly seen: Observations = new Observations();
  controls: PartControls = {};
  /** The labels that must arrive, each with the number of gaps that preceded its publication. */
  readonly due: Map<string, number> = new Map();
  readonly #topic: string;
  readonly #rounds = new Map<Round, TestMessage[]>();
  #marks = { labels: 0, gaps: 0, printed: 0 };

  constructor(row: Row, topic: string) {
    this.row = row;
    this.#topic = topic;
  }

  get topic(): string {
    return this.controls.topic ?? this.#topic;
  }

  get partitions(): string[] {
    const { partitionCount: length } = this.row;
    return length === 0 ? [this.topic] : Array.from({ length }, (_, index) => `${this.topic}-partition-${index}`);
  }

  isNamedIn(text: string): boolean {
    return text.includes(basename(this.topic));
  }

  /** Returns a round's messages. For a caller, the first call sends the requests that they answer. */
  async messagesOf(round: Round): Promise<TestMessage[]> {
    const known = this.#rounds.get(round);
    if (known !== undefined) return known;
    const { isIdle, hasEmptyTopic, properties } = this.row.part;
    const isLeftOut = round === "old" ? hasEmptyTopic : isIdle && (round === "before" || round === "unreplicated");
    const messages: TestMessage[] = [];
    for (const [index, partition] of (isLeftOut ? [] : this.partitions).entries()) {
      messages.push({
        partition,
        label: `${round}/${index}`,
        // A table view must replace a value, besides adding and removing keys.
        key: `${round === "during" ? "before" : round}/${index}`,
        properties: (await this.controls.request?.()) ?? properties?.(this.topic) ?? {},
        publishTime: round === "old" ? Date.now() - 600_000 : undefined,
      });
    }
    this.#rounds.set(round, messages);
    return messages;
  }

  /** Returns a round's messages, and records that they must arrive. */
  async expect(round: Round): Promise<TestMessage[]> {
    const messages = await this.messagesOf(round);
    for (const { label } of messages) this.due.set(label, this.seen.gaps.length);
    return messages;
  }

  hasReceived(round: Round): boolean {
    return this.#rounds.get(round)?.every(({ label }) => this.seen.labels.includes(label)) ?? false;
  }

  /** Whether a whole round that was published after the disruption has arrived. */
  get hasContinued(): boolean {
    return [...this.#rounds.keys()].some((round) => round.startsWith("after") && this.hasReceived(round));
  }

  /** Whether a line since the disruption names the topic. */
  get hasReported(): boolean {
    return this.sinceDisruption("printed").some((line) => this.isNamedIn(line));
  }

  markDisruption(): void {
    const { labels, gaps, printed } = this.seen;
    this.#marks = { labels: labels.length, gaps: gaps.length, printed: printed.length };
  }

  sinceDisruption(list: "labels" | "gaps" | "printed"): string[] {
    return this.seen[list].slice(this.#marks[list]);
  }

  describe(): string {
    const { labels, gaps, failures, printed } = this.seen;
    const lines = Object.entries({ received: labels, gaps, failures }).map(
      ([name, all]) => `${name}: ${all.join(", ")}`,
    );
    return [`topic: ${this.topic}`, ...lines, "printed:", ...printed.slice(-10)].join("\n");
  }
}
