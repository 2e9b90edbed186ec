import { identityOf, type Producer, PulsarError, Schema } from "@pulsewire/client";
import { internalsOf, isEncryptionRefusal, placeholderEncryption, ReplayProducer } from "@pulsewire/client/internal";
import type { Context } from "../../context.ts";
import { CommandError } from "../../errors.ts";
import { isLocalOnly, keyOf } from "../../messages/printer.ts";
import { requireRetained } from "../../messages/retention.ts";
import { type DeadLetter, failureOf, replayPropertiesOf } from "./failure.ts";
import { fetchVersions, OriginSchemas } from "./origin-schemas.ts";
import type { Route } from "./routes.ts";

export interface TargetFlags {
  readonly to?: string;
  readonly force?: boolean;
}

/** Publishes copies of dead letters, and checks that their targets retain them. */
export class Publisher {
  readonly #context: Context;
  readonly #flags: TargetFlags;
  readonly #producers = new Map<string, Promise<Producer<Uint8Array>>>();
  /** For the targets that require encryption. They must get only messages that are encrypted already. */
  readonly #encryptedProducers = new Map<string, Promise<Producer<Uint8Array>>>();
  readonly #retryProducers = new Map<string, Promise<ReplayProducer>>();
  readonly #origins = new Map<string, Promise<OriginSchemas>>();
  readonly #checks = new Map<string, Promise<void>>();

  constructor(context: Context, flags: TargetFlags) {
    this.#context = context;
    this.#flags = flags;
  }

  /** Rejects unless the topic retains messages. Remembers the result until {@link forgetChecks}. */
  async check(target: string, signal: AbortSignal): Promise<void> {
    if (this.#flags.force) return;
    const { admin, client, settings } = this.#context;
    const check = this.#checks.get(target) ?? requireRetained({ admin, client, settings, signal }, target);
    this.#checks.set(target, check);
    await check;
  }

  forgetChecks(): void {
    this.#checks.clear();
  }

  async publish(message: DeadLetter, { topic, retryOf }: Route): Promise<void> {
    if (retryOf === undefined) return await this.#publishAsNew(message, topic);
    const producer = this.#retryProducers.get(topic) ?? this.#createRetryProducer(topic);
    this.#retryProducers.set(topic, producer);
    await (await producer).send(message, {
      topic: retryOf.origin,
      subscription: retryOf.subscription,
      position: failureOf(message).originId ?? undefined,
      isLocal: isLocalOnly(message),
      properties: replayPropertiesOf(message),
    });
  }

  async #createRetryProducer(retryTopic: string): Promise<ReplayProducer> {
    const { client, signal } = this.#context;
    const context = internalsOf(client)?.context;
    if (context === undefined) throw new CommandError(`cannot publish to ${retryTopic} with this client`);
    return new ReplayProducer({
      context,
      signal,
      retryTopic,
      versions: await fetchVersions(this.#context, retryTopic),
    });
  }

  async #publishAsNew(message: DeadLetter, topic: string): Promise<void> {
    const { data, isNull, orderingKey, eventTime, encryptionContext } = message;
    // Every message waits here, with or without a schema, so that none overtakes another.
    const origin = await this.#schemasOf(topic);
    const own = message.value?.schema ?? Schema.bytes;
    const schema = origin?.choose(own) ?? own;
    const connect = async (encryption?: ReturnType<typeof placeholderEncryption>): Promise<Producer<Uint8Array>> => {
      const { client, signal } = this.#context;
      const options = { topic, schema, batchingEnabled: false, chunkingEnabled: true, blockIfQueueFull: true };
      const created = await client.createProducer({ ...options, ...encryption }, { signal });
      origin?.onDeclared(schema);
      return created;
    };
    const producer = producerOf(this.#producers, topic, connect).catch((error: unknown) => {
      if (encryptionContext === undefined || !isEncryptionRefusal(error)) throw error;
      return producerOf(this.#encryptedProducers, topic, () => connect(placeholderEncryption()));
    });
    const value = isNull ? null : data;
    const properties = replayPropertiesOf(message);
    const key = keyOf(message);
    const copy = { value, key, orderingKey, eventTime, properties, encryptionContext, schema };
    // An independent region has handled the message itself.
    const disableReplication = isLocalOnly(message);
    await (await producer).send({ ...copy, disableReplication, messageIdentity: identityOf(message) });
    origin?.onDeclared(schema);
  }

  /** Returns undefined for the target of --to, which takes each message's own schema. */
  #schemasOf(topic: string): Promise<OriginSchemas> | undefined {
    if (this.#flags.to !== undefined) return undefined;
    const schemas = this.#origins.get(topic) ?? OriginSchemas.fetch(this.#context, topic);
    this.#origins.set(topic, schemas);
    return schemas;
  }
}

/** Returns a topic's producer, in call order. A refused schema fails only the dead letter that connected with it. */
function producerOf(
  producers: Map<string, Promise<Producer<Uint8Array>>>,
  topic: string,
  connect: () => Promise<Producer<Uint8Array>>,
): Promise<Producer<Uint8Array>> {
  const producer =
    producers.get(topic)?.catch((error: unknown) => {
      if (!PulsarError.isPulsarError(error) || error.code !== "INCOMPATIBLE_SCHEMA") throw error;
      return connect();
    }) ?? connect();
  producers.set(topic, producer);
  return producer;
}
