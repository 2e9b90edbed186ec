import { parentTopicOf, reasonOf } from "@pulsewire/protocol/internal";
import { generateRemedy } from "../connection/refusals.ts";
import { SchemaSerializationError } from "../errors.ts";
import type { PayloadCheck } from "../schema/schema-adapter.ts";
import type { OutgoingMessage } from "./outgoing-message.ts";
import type { ProducerSettings } from "./producer-options.ts";

/**
 * Checks a message against the schema of another client, which its producer has declared.
 *
 * @throws SchemaSerializationError
 */
export function checkOutgoing(message: OutgoingMessage, check: PayloadCheck, options: ProducerSettings): void {
  // A retry or a dead letter must be stored whatever it holds, and ciphertext cannot be checked.
  if (options.findAcceptedSchema !== undefined || message.encryption !== undefined) return;
  const { payload, nullValue, partitionKey, partitionKeyB64Encoded } = message;
  try {
    check(nullValue ? null : payload, partitionKeyB64Encoded ? partitionKey : undefined);
  } catch (cause) {
    const topic = parentTopicOf(options.topic);
    const problem = `the value does not fit the schema of ${topic}: ${reasonOf(cause)}`;
    throw new SchemaSerializationError(`${problem}. If the value is right, ${generateRemedy(topic)}`, { topic, cause });
  }
}
