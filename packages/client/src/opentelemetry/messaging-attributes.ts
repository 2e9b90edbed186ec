import type { Attributes } from "@opentelemetry/api";
import { parseServiceUrl } from "@pulsewire/protocol";
import { parentTopicOf, partitionOf } from "@pulsewire/protocol/internal";
import type { Message } from "../message.ts";
import { isTemporaryTopic, subscriptionTemplateOf, topicTemplateOf } from "../monitoring/name-templates.ts";

/** Used as both the operation name and the operation type in the semantic conventions. */
export type Operation = "send" | "receive" | "process";

/** The producer or consumer that performs an operation. */
export interface Actor {
  /** Fully qualified topic or partition name. Undefined if the operation spans several topics. */
  readonly topic: string | undefined;
  /** Name of the producer or consumer. */
  readonly clientId?: string | undefined;
  /** Undefined for readers, whose subscription names are not meaningful. */
  readonly subscription?: string | undefined;
  readonly serviceUrl?: string | undefined;
}

/** The span name and attributes that an operation's messages share. */
export class OperationAttributes {
  readonly spanName: string;
  /** The low-cardinality attributes. The SDK must get a copy, because a view may change it. */
  readonly ofMetrics: Readonly<Attributes>;
  readonly #ofSpans: Readonly<Attributes>;
  #byHandler: Map<string, Attributes> | undefined;

  constructor(operation: Operation, { topic, subscription, serviceUrl }: Actor) {
    // The SDK sorts the keys of every measurement, which is quicker if they are added in alphabetical order.
    const metrics: Attributes = {};
    // Unlike metrics, spans also have the random names and the tenants' ids.
    const fullNames: Attributes = {};
    this.spanName = operation;
    if (topic !== undefined) {
      const name = parentTopicOf(topic);
      const template = topicTemplateOf(name);
      const partition = partitionOf(topic);
      this.spanName = `${operation} ${template}`;
      metrics[template === name ? "messaging.destination.name" : "messaging.destination.template"] = template;
      if (partition >= 0) metrics["messaging.destination.partition.id"] = String(partition);
      fullNames["messaging.destination.name"] = name;
      if (template !== name && isTemporaryTopic(name)) {
        fullNames["messaging.destination.temporary"] = true;
        fullNames["messaging.destination.anonymous"] = true;
      }
    }
    if (subscription !== undefined) {
      metrics["messaging.destination.subscription.name"] = subscriptionTemplateOf(subscription);
      fullNames["messaging.destination.subscription.name"] = subscription;
    }
    metrics["messaging.operation.name"] = operation;
    metrics["messaging.operation.type"] = operation;
    metrics["messaging.system"] = "pulsar";
    if (serviceUrl !== undefined) Object.assign(metrics, serverAttributes(serviceUrl));
    this.ofMetrics = metrics;
    this.#ofSpans = { ...metrics, ...fullNames };
  }

  /** Returns a new object, to which the caller may add. */
  ofSpan(clientId: string | undefined): Attributes {
    const attributes = { ...this.#ofSpans };
    if (clientId !== undefined) attributes["messaging.client.id"] = clientId;
    return attributes;
  }

  /** Returns the metrics' attributes with a handler's name. The object is the same for each call. */
  ofHandler(handler: string | undefined): Readonly<Attributes> {
    if (handler === undefined) return this.ofMetrics;
    this.#byHandler ??= new Map();
    let attributes = this.#byHandler.get(handler);
    if (attributes === undefined) {
      attributes = { ...this.ofMetrics, "pulsewire.handler": handler };
      this.#byHandler.set(handler, attributes);
    }
    return attributes;
  }
}

/** Saves parsing the URL for each topic. */
let lastServer: { readonly serviceUrl: string; readonly attributes: Attributes } | undefined;

/** Uses the service URL's first host, so that a series stays the same when its topic moves to another broker. */
function serverAttributes(serviceUrl: string): Attributes {
  if (lastServer?.serviceUrl !== serviceUrl) {
    const [first] = parseServiceUrl(serviceUrl).hosts;
    lastServer = { serviceUrl, attributes: { "server.address": first?.host, "server.port": first?.port } };
  }
  return lastServer.attributes;
}

export function messageAttributes(message: Message<unknown>): Attributes {
  return {
    "messaging.message.id": message.messageId.toString(),
    "messaging.message.body.size": message.data.length,
  };
}

/** Returns the partition that all messages share, otherwise the topic they share, otherwise undefined. */
export function commonTopic(messages: readonly Message<unknown>[]): string | undefined {
  if (messages.length === 1) return messages[0]?.topic;
  const partitions = new Set(messages.map(({ topic }) => topic));
  const common = partitions.size === 1 ? partitions : new Set([...partitions].map(parentTopicOf));
  return common.size === 1 ? [...common][0] : undefined;
}
