import type { MessageId } from "@pulsewire/client";
import { TopicName } from "@pulsewire/protocol";
import { isScalable } from "@pulsewire/protocol/internal";
import type { Properties } from "../../arguments.ts";
import { fullName, isIdOf, parseId } from "../../messages/receiving.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import { type DeadLetter, failureOf } from "./failure.ts";
import type { DeadLetterTopic } from "./topics.ts";

export interface FilterFlags {
  readonly origin?: string;
  readonly reason?: string;
  readonly key?: string;
  readonly property?: Properties;
  readonly id?: readonly string[];
  readonly count?: number;
}

/** Applies the filters and `--count` across all topics of one command. */
export class Filter {
  readonly #flags: FilterFlags;
  readonly #origin: string | undefined;
  readonly #ids: readonly MessageId[] | undefined;
  readonly #unseenIds: Set<MessageId>;
  #remaining: number;

  constructor(flags: FilterFlags) {
    this.#flags = flags;
    this.#origin = flags.origin === undefined ? undefined : fullName(flags.origin);
    this.#ids = flags.id?.map(parseId);
    this.#unseenIds = new Set(this.#ids);
    this.#remaining = flags.count ?? Number.POSITIVE_INFINITY;
  }

  get isDone(): boolean {
    return this.#remaining === 0;
  }

  take(messages: readonly DeadLetter[], { onlyFrom }: DeadLetterTopic): DeadLetter[] {
    const taken = messages.filter((message) => this.#matches(message, onlyFrom)).slice(0, this.#remaining);
    this.#remaining -= taken.length;
    for (const id of this.#unseenIds) if (taken.some((message) => isIdOf(id, message))) this.#unseenIds.delete(id);
    return taken;
  }

  /** An id that is missing is not an error, because an earlier run may have replayed it. */
  warnOfUnseenIds(terminal: Terminal): void {
    if (this.isDone) return;
    for (const id of this.#unseenIds) terminal.note(`warning: no matching dead letter has the id ${id.toString()}`);
  }

  #matches(message: DeadLetter, onlyFrom: string | undefined): boolean {
    const { reason, key, property = {} } = this.#flags;
    const failure = failureOf(message);
    return (
      [this.#origin, onlyFrom].every((topic) => topic === undefined || isFrom(failure.origin, topic)) &&
      (reason === undefined || (failure.reason ?? "").toLowerCase().includes(reason.toLowerCase())) &&
      (key === undefined || message.key === key) &&
      (this.#ids?.some((id) => isIdOf(id, message)) ?? true) &&
      Object.entries(property).every(([name, value]) => message.properties[name] === value)
    );
  }
}

function isFrom(origin: string | null, topic: string): boolean {
  if (isScalable(topic)) return origin === topic;
  try {
    const name = TopicName.parse(origin ?? "");
    return name.toString() === topic || name.partitionedTopic.toString() === topic;
  } catch {
    return false;
  }
}
