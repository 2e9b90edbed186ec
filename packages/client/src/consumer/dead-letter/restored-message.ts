import { parentTopicOf } from "@pulsewire/protocol/internal";
import { STORED } from "../../hidden-options/receiving.ts";
import type { Message } from "../../message.ts";
import { PUBLICATION_PROPERTY, withoutFailureProperties, withoutIdentity } from "../../message-identity.ts";
import { ReceivedMessage } from "../receiving/received-message.ts";
import { DEAD_LETTER_PROPERTIES } from "./dead-letter-message.ts";
import { type Publication, publicationOf } from "./publication.ts";

/** Returns a retry topic's copy as it was first published. */
export function restore<T>(copy: ReceivedMessage<T>): Message<T> {
  const publication = publicationOf(copy);
  return publication === undefined ? copy : new RestoredMessage(copy, publication);
}

/** Keeps the copy's entry and `messageId`, so that a consumer can settle it. */
class RestoredMessage<T> extends ReceivedMessage<T> {
  readonly #copy: ReceivedMessage<T>;
  readonly #publication: Publication;

  constructor(copy: ReceivedMessage<T>, publication: Publication) {
    super(...ReceivedMessage.partsOf(copy));
    this.#copy = copy;
    this.#publication = publication;
  }

  get [STORED](): Message<T> {
    return this.#copy;
  }

  // The worker engine undoes a handler's changes on the copy.
  override get value(): T | null {
    return this.#copy.value;
  }

  override get data(): Buffer {
    return this.#copy.data;
  }

  override get topic(): string {
    return this.#publication.topic;
  }

  override get publishTime(): number {
    return this.#publication.publishTime;
  }

  override get producerName(): string {
    return this.#publication.producerName;
  }

  override get sequenceId(): bigint {
    return this.#publication.sequenceId;
  }

  override get replicatedFrom(): string | undefined {
    return this.#publication.replicatedFrom;
  }

  override get properties(): Readonly<Record<string, string>> {
    const { [PUBLICATION_PROPERTY]: _, ...properties } = this.#copy.properties;
    const { reconsumeTimes, realTopic } = DEAD_LETTER_PROPERTIES;
    // A shared dead letter names another topic, and was published with its failure properties.
    const hasNeverFailed = properties[reconsumeTimes] === "0" && properties[realTopic] === parentTopicOf(this.topic);
    return hasNeverFailed ? withoutIdentity(withoutFailureProperties(properties)) : properties;
  }
}
