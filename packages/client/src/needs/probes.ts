// The binary protocol cannot list grants or subscriptions. These requests reveal them, and create nothing.
import { type SchemaInfo, SubType, schemaInfoToWire } from "@pulsewire/protocol";
import { parentTopicOf, partitionNameOf, pendingAckLogsOf } from "@pulsewire/protocol/internal";
import type { Connection, RequestOptions } from "../connection/connection.ts";
import type { ClientContext } from "../core/client-context.ts";
import { PulsarError } from "../errors.ts";
import { requiredPrefixOf } from "../faults/missing-grant.ts";
import { parseTopic } from "../topics/topic-partitions.ts";
import { hasCode } from "../util/has-code.ts";
import { crypto } from "../util/on-demand.cjs";
import { isCompacted } from "./compaction.ts";

const NO_SCHEMA: SchemaInfo = { name: "", type: "NONE", schemaData: new Uint8Array(0), properties: {} };
/** A string schema has no definition, so every broker refuses this one. */
const INVALID_SCHEMA: SchemaInfo = { ...NO_SCHEMA, type: "STRING", schemaData: Buffer.from("pulsewire-check") };
/** These say nothing about what is missing. */
const NO_ANSWERS: readonly string[] = ["AUTHENTICATION", "TLS", "ALREADY_CLOSED"];

/** The broker's refusal, or undefined if it has accepted the request. */
export type Answer = PulsarError | undefined;

/** The kind of a request, and the arguments that its answer depends on. */
type Question = readonly (string | boolean)[];

/**
 * Asks a broker what the client's role can do. A method rejects if the broker gives no final answer. Each question is
 * asked once, so a later check needs a new instance.
 */
export class Probes {
  readonly #context: ClientContext;
  readonly #signal: AbortSignal;
  readonly #id: string = crypto().randomUUID();
  readonly #answers: Map<string, Promise<unknown>> = new Map();

  constructor(context: ClientContext, signal: AbortSignal) {
    this.#context = context;
    this.#signal = signal;
  }

  /** Returns the name of a topic that does not exist, and that no lookup creates. Only namespace grants cover it. */
  missingTopicIn(namespace: string): string {
    return partitionNameOf(`persistent://${namespace}/pulsewire-check-${this.#id}`, 0);
  }

  /** Returns the topic's first partition, the topic itself if it has none, or the refusal. Either grant allows this. */
  find(topic: string): Promise<string | PulsarError> {
    return this.#once(["find", topic], async () => {
      const count = this.#context.lookup.partitions(topic, { signal: this.#signal, autoCreate: false });
      return (await answerOf(count)) ?? ((await count) === 0 ? topic : partitionNameOf(topic, 0));
    });
  }

  /** Whether the broker would create a missing topic. The lookup of a partition's name creates nothing. */
  async createsTopics(topic: string): Promise<boolean> {
    const ask = (name: string): Promise<Answer> =>
      this.#once(["creates", name], () => answerOf(this.#context.lookup.partitions(name, { signal: this.#signal })));
    const answer = await ask(this.missingTopicIn(parseTopic(topic).namespace.toString()));
    // Some brokers take a grant on a topic that does not exist yet.
    return (
      (answer?.code === "AUTHORIZATION" ? await ask(partitionNameOf(parentTopicOf(topic), 0)) : answer) === undefined
    );
  }

  /** Looks a name up, whether or not the topic exists. */
  lookup(topic: string): Promise<Answer> {
    return this.#once(["lookup", topic], () => answerOf(this.#context.lookup.lookup(topic, { signal: this.#signal })));
  }

  /**
   * Subscribes with options that contradict each other. The broker first checks the grant, then the topic, then the
   * subscription, and answers NOT_ALLOWED if they are all fine.
   *
   * @param subscription undefined for a reader
   */
  async subscribe(topic: string, subscription: string | undefined): Promise<Answer> {
    const name = subscription ?? `pulsewire-check-${this.#id}`;
    const attempt = async (prefix: string): Promise<Answer> => {
      const consumerId = this.#context.nextConsumerId();
      const body = { topic, consumerId, subscription: prefix + name, durable: subscription !== undefined };
      const refused = { subType: SubType.Shared, readCompacted: true, forceTopicCreation: false };
      return await this.#ask(topic, ["subscribe", body.subscription], (connection, call) =>
        connection.request("SUBSCRIBE", { ...body, ...refused }, call),
      );
    };
    const answer = await attempt("");
    const role = subscription === undefined ? requiredPrefixOf(answer) : undefined;
    return role === undefined ? answer : await attempt(`${role}-`);
  }

  /** Returns undefined if the broker refuses to say. */
  isCompacted(partition: string): Promise<boolean | undefined> {
    const options = { signal: this.#signal, forceTopicCreation: false };
    const onError = (error: unknown): undefined => {
      if (!hasCode(error, "CONSUMER_BUSY")) throw error;
    };
    return this.#once(["compacted", partition], () => isCompacted(partition, this.#context, options).catch(onError));
  }

  /** Tries a producer on a topic that exists. The broker checks the grant first, so any other refusal proves it. */
  async produce(topic: string, mustNotAttach: boolean): Promise<Answer> {
    // A producer would create a missing partition.
    const found = await this.#useSchema(topic, NO_SCHEMA);
    if (found?.code === "TOPIC_NOT_FOUND" && parseTopic(topic).isPersistent) return found;
    return await this.#produce(topic, mustNotAttach);
  }

  /** Tries a producer under the namespace's grant, with a name that the broker reserves and never creates for a client. */
  produceIn(namespace: string): Promise<Answer> {
    const [reserved] = pendingAckLogsOf(`persistent://${namespace}/pulsewire-check`, this.#id);
    return this.#produce(reserved, true);
  }

  /**
   * Whether only administrators may register the topic's schemas. Always false since Pulsar 5.0.2, which validates the
   * schema first. A valid one is no way to ask, because the broker would register it.
   */
  async refusesNewSchemas(topic: string): Promise<boolean> {
    return (await this.#useSchema(topic, INVALID_SCHEMA))?.message.includes("auto updating is disabled") === true;
  }

  /** @param mustNotAttach declares an invalid schema. Pulsar logs that as an error, so the others attach and close. */
  async #produce(topic: string, mustNotAttach: boolean): Promise<Answer> {
    const producerId = this.#context.nextProducerId();
    const schema = mustNotAttach ? schemaInfoToWire(INVALID_SCHEMA) : undefined;
    const answer = this.#ask(topic, ["produce", mustNotAttach], async (connection, call) => {
      try {
        await connection.request("PRODUCER", { topic, producerId, schema, encrypted: true, txnEnabled: true }, call);
      } finally {
        await connection.request("CLOSE_PRODUCER", { producerId }, call).catch(() => {});
      }
    });
    return await answer.catch((error: unknown) => {
      // A full backlog or too many producers can pass, but the role is accepted.
      if (PulsarError.isPulsarError(error) && error.serverError?.startsWith("Producer")) return error;
      throw error;
    });
  }

  #useSchema(topic: string, info: SchemaInfo): Promise<Answer> {
    const body = { topic, schema: schemaInfoToWire(info) };
    return this.#ask(topic, ["schema", info.type], (connection, call) =>
      connection.request("GET_OR_CREATE_SCHEMA", body, call),
    );
  }

  #ask(
    topic: string,
    question: Question,
    request: (connection: Connection, call: RequestOptions) => Promise<unknown>,
  ): Promise<Answer> {
    const call = { topic, signal: this.#signal };
    const owner = ["connect", topic];
    return this.#once([...question, topic], async () => {
      const connecting = this.#once(owner, () => this.#context.connector.connect(topic, call));
      try {
        return await answerOf(connecting.then((connection) => request(connection, call)));
      } catch (error) {
        // The topic may have moved, or the connection may be lost.
        this.#answers.delete(JSON.stringify(owner));
        throw error;
      }
    });
  }

  /** Shares an answer among all needs. A rejection is not kept, so that a retry reaches the broker. */
  #once<T>(question: Question, ask: () => Promise<T>): Promise<T> {
    const key = JSON.stringify(question);
    const known = this.#answers.get(key) as Promise<T> | undefined;
    if (known !== undefined) return known;
    const answer = ask();
    this.#answers.set(key, answer);
    answer.catch(() => this.#answers.delete(key));
    return answer;
  }
}

/** Resolves with a final refusal, and passes any other error on. */
export async function answerOf(request: Promise<unknown>): Promise<Answer> {
  try {
    await request;
    return undefined;
  } catch (error) {
    if (!PulsarError.isPulsarError(error) || error.retryable || NO_ANSWERS.includes(error.code)) throw error;
    return error;
  }
}
