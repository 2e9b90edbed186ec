// Lets a developer reset a topic whose definition has changed. Deleting the topic is not enough, because a process with
// the old definition reconnects and registers it again. So a reset also registers the refused schema, in the same step.
import { createHash, randomBytes } from "node:crypto";
import { type SchemaInfo, TopicName } from "@pulsewire/protocol";
import { deadLetterTopicOf, javaRetryTopicOf } from "@pulsewire/protocol/internal";
import type { BrokerCore } from "../core/broker-core.ts";
import { unpooledCopy } from "../storage/owned-bytes.ts";
import type { ProducerRequest, SubscribeRequest } from "../topic/topic.ts";
import type { Timer } from "../util/clock.ts";
import { validateSchemaData } from "./validate-schema-data.ts";

/** A POST to `resetPath` resets the topic. It is undefined if the topic has changed since the client connected. */
export type RefusalListener = (topic: string, resetPath: string | undefined) => void;

export const RESET_PATH = "/pulsewire/reset";
/** After a refusal, a client tries other forms of its schema, and one of them may be accepted. */
const SETTLE_MS = 1000;
const MAX_OFFERS = 1000;

interface Offer {
  readonly topic: TopicName;
  readonly schema: SchemaInfo;
  /** Random, so that it authorizes the reset and means nothing to another broker. */
  readonly code: string;
}

interface ConnectionState {
  /** The keys of the schemas that the connection has used. */
  readonly accepted: Set<string>;
  /** Refusals that are not yet reported, by producer or consumer. */
  readonly pending: Map<string, { readonly key: string; readonly timer: Timer }>;
  /** The reset paths, and the keys of outdated schemas, that were reported. */
  readonly reported: Set<string>;
}

type Request = ProducerRequest | SubscribeRequest;

/** Reports a refused schema once for each connection, so that the last report is for the last program that started. */
export class TopicResets {
  readonly #core: BrokerCore;
  readonly #report: RefusalListener;
  readonly #offers = new Map<string, Offer>();
  readonly #connections = new WeakMap<object, ConnectionState>();

  constructor(core: BrokerCore, report: RefusalListener) {
    this.#core = core;
    this.#report = report;
  }

  onAccepted(topic: string, request: Request): void {
    const { accepted, pending } = this.#stateOf(request);
    const refusal = pending.get(idOf(request));
    pending.delete(idOf(request));
    this.#core.clock.clearTimeout(refusal?.timer);
    if (refusal !== undefined) accepted.add(refusal.key);
    if (request.schema !== undefined) accepted.add(keyOf(topic, request.schema));
  }

  /** Returns whether the broker will print a reset command, unless it accepts another form of the schema. */
  onRefused(topic: string, request: Request): boolean {
    const { accepted, pending, reported } = this.#stateOf(request);
    const id = idOf(request);
    if (request.schema === undefined || pending.has(id) || !isValid(request.schema)) return false;
    // Copy the bytes, which may be a view into a frame.
    const schema = { ...request.schema, schemaData: unpooledCopy(request.schema.schemaData) };
    const key = keyOf(topic, schema);
    // An old process gets no code, which would only undo the reset.
    const isOutdated = accepted.has(key);
    const earlier = this.#offers.get(key);
    const timer = this.#core.clock.setTimeout(() => {
      pending.delete(id);
      const wasReset = earlier !== undefined && earlier !== this.#offers.get(key);
      if (wasReset) return;
      const path = isOutdated ? undefined : `${RESET_PATH}/${this.#codeFor(key, topic, schema)}`;
      if (!reported.has(path ?? key)) this.#report(topic, path);
      reported.add(path ?? key);
    }, SETTLE_MS);
    pending.set(id, { key, timer });
    return !isOutdated;
  }

  #codeFor(key: string, topic: string, schema: SchemaInfo): string {
    const code = this.#offers.get(key)?.code ?? randomBytes(12).toString("hex");
    if (!this.#offers.has(key)) this.#offers.set(key, { topic: TopicName.parse(topic), schema, code });
    const [oldest = ""] = this.#offers.keys();
    if (this.#offers.size > MAX_OFFERS) this.#offers.delete(oldest);
    return code;
  }

  /** Resets a topic with its retry and dead letter topics, and returns their names. Returns none for an unknown code. */
  reset(code: string): string[] {
    const offer = [...this.#offers.values()].find((each) => each.code === code);
    if (offer === undefined) return [];
    const { schemas, topics } = this.#core;
    const parts = this.#partsOf(offer.topic);
    for (const part of parts) topics.empty(part);
    const names = new Set(parts.map((part) => part.partitionedTopic.toString()));
    for (const name of names) {
      if (schemas.latest(name) !== undefined) schemas.delete(name, false);
      schemas.getOrAdd(name, offer.schema, "ALWAYS_COMPATIBLE", true);
    }
    for (const [key, { topic }] of this.#offers) {
      if (topic.equals(offer.topic) || names.has(topic.toString())) this.#offers.delete(key);
    }
    return [...names];
  }

  /** Returns the existing partitions of a topic, and of its subscriptions' retry and dead letter topics. */
  #partsOf(topic: TopicName): TopicName[] {
    const { topics } = this.#core;
    const all = topics.list(topic.namespace, "ALL").map((name) => TopicName.parse(name));
    const names = new Set([topic.toString()]);
    const isPart = (name: TopicName): boolean => names.has(name.partitionedTopic.toString());
    for (const part of all.filter(isPart)) {
      for (const subscription of topics.get(part)?.subscriptions.keys() ?? []) {
        for (const source of [topic.toString(), part.toString()]) {
          names.add(javaRetryTopicOf(source, subscription)).add(deadLetterTopicOf(source, subscription));
        }
      }
    }
    return all.filter(isPart);
  }

  #stateOf({ connection }: Request): ConnectionState {
    const state = this.#connections.get(connection) ?? { accepted: new Set(), pending: new Map(), reported: new Set() };
    this.#connections.set(connection, state);
    return state;
  }
}

function idOf(request: Request): string {
  return "producerId" in request ? `producer ${request.producerId}` : `consumer ${request.consumerId}`;
}

function keyOf(topic: string, { type, schemaData }: SchemaInfo): string {
  return createHash("sha256").update(`${topic} ${type}`).update(schemaData).digest("base64");
}

function isValid(schema: SchemaInfo): boolean {
  try {
    validateSchemaData(schema);
    return true;
  } catch {
    return false;
  }
}
