import type { MessageId } from "@pulsewire/client";
import { TopicName } from "@pulsewire/protocol";
import { isScalable } from "@pulsewire/protocol/internal";
import type { Properties } from "../../arguments.ts";
import { fullName, isIdOf, parseId } from "../../messages/receiving.ts";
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
  /** For each id of `--id` that has been seen, whether the other filters let it pass. */
  readonly #seenIds = new Map<MessageId, boolean>();
  #remaining: number;

  constructor(flags: FilterFlags) {
    this.#flags = flags;
    this.#origin = flags.origin === undefined ? undefined : fullName(flags.origin);
    this.#ids = flags.id?.map(parseId);
    this.#remaining = flags.count ?? Number.POSITIVE_INFINITY;
  }

  get isDone(): boolean {
    return this.#remaining === 0;
  }

  take(messages: readonly DeadLetter[], { onlyFrom }: DeadLetterTopic): DeadLetter[] {
    const taken = messages.filter((message) => this.#matches(message, onlyFrom)).slice(0, this.#remaining);
    this.#remaining -= taken.length;
    for (const id of this.#ids ?? []) {
      const isNamed = (message: DeadLetter): boolean => isIdOf(id, message);
      if (!this.#seenIds.get(id) && messages.some(isNamed)) this.#seenIds.set(id, taken.some(isNamed));
    }
    return taken;
  }

  /** Returns the ids of `--id` that matched nothing, unless `--count` ended the search. */
  unmatchedIds(): { readonly id: MessageId; readonly isExcluded: boolean }[] {
    const ids = this.isDone ? [] : (this.#ids ?? []);
    return ids.filter((id) => !this.#seenIds.get(id)).map((id) => ({ id, isExcluded: this.#seenIds.has(id) }));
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
