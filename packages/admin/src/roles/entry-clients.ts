// Validates the fields of an entry that describe a role's producer and consumers.
import type { ConsumerDeclaration, TopicDeclaration } from "@pulsewire/client";
import { type OptionReader, SUBSCRIPTION_TYPES } from "@pulsewire/client/internal";
import { isRecord, isText } from "@pulsewire/protocol/internal";

export function readClients(read: OptionReader): Pick<TopicDeclaration, "producer" | "consumers" | "maxDelayMs"> {
  const isProducer = (value: unknown): value is TopicDeclaration["producer"] =>
    isRecord(value) && hasOnlyFlags(value, "hasSchema", "isEncrypted");
  const consumers = 'an array such as [{ subscription: "billing", type: "Shared" }]';
  return {
    producer: read.value(
      "producer",
      undefined,
      isProducer,
      "an object such as { hasSchema: true, isEncrypted: false }",
    ),
    consumers: read.value("consumers", [], areConsumers, consumers),
    maxDelayMs: read.integer("maxDelayMs", { default: 0, min: 0 }),
  };
}

function areConsumers(value: unknown): value is readonly ConsumerDeclaration[] {
  const isConsumer = ({ type, subscription, ...rest }: Record<string, unknown>): boolean =>
    SUBSCRIPTION_TYPES.some((each) => each === type) &&
    (subscription === undefined || isText(subscription)) &&
    hasOnlyFlags(rest, "isDurable");
  return Array.isArray(value) && value.every((each) => isRecord(each) && isConsumer(each));
}

function hasOnlyFlags(fields: object, ...names: string[]): boolean {
  return Object.entries(fields).every(([name, value]) => names.includes(name) && typeof (value ?? false) === "boolean");
}
