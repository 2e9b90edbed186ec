import type { SchemaInfo } from "@pulsewire/protocol";
import { reportEach } from "@pulsewire/protocol/internal";
import { REASON_PROPERTY } from "../../faults/failure-reason.ts";
import type { Message } from "../../message.ts";
import type { ProducerMessage } from "../../producer-message.ts";
import { formatSchemaProperty, SCHEMA_PROPERTY } from "../../schema/schema-property.ts";
import type { DataKeys } from "../../security/crypto/data-keys.ts";
import { DeadLetterEncryption } from "../../security/crypto/dead-letter-encryption.ts";
import { hasCode } from "../../util/has-code.ts";
import { ReceivedMessage } from "../receiving/received-message.ts";
import { DEAD_LETTER_PROPERTIES, RAW_ENTRY_PROPERTY } from "./dead-letter-message.ts";
import { passthroughSchema } from "./dead-letter-schema.ts";
import { LazyProducer, type LazyProducerSettings } from "./lazy-producer.ts";

/** Without it, an Avro consumer would decode a raw entry with its own schema, and could get a wrong value. */
const RAW_ENTRY_SCHEMA: SchemaInfo = { name: "", type: "NONE", schemaData: new Uint8Array(0), properties: {} };

const HIDDEN_REASON = "the message is encrypted, so the reason is only in its consumer's log";

/**
 * Publishes message copies to a dead letter or retry topic. Unless the options set encryption keys, a second producer
 * re-encrypts encrypted messages for their original recipients.
 */
export class DeadLetterProducer {
  readonly #settings: LazyProducerSettings;
  readonly #producer: LazyProducer;
  readonly #encrypting: LazyProducer;
  readonly #hasOwnKeys: boolean;
  readonly #isBatching: boolean;
  readonly #reader: SchemaInfo | undefined;
  /** The schemas that are not declared to the topic, each formatted as a property. */
  readonly #carried: WeakMap<SchemaInfo, string> = new WeakMap();

  constructor(settings: LazyProducerSettings, dataKeys: DataKeys | undefined, reader: SchemaInfo | undefined) {
    const { options } = settings;
    this.#settings = settings;
    this.#producer = new LazyProducer(settings);
    this.#hasOwnKeys = options.encryptionKeys !== undefined;
    this.#isBatching = options.batchingEnabled !== false;
    this.#reader = reader?.type === "AUTO_CONSUME" ? undefined : reader;
    this.#encrypting = new LazyProducer({
      ...settings,
      encryption: new DeadLetterEncryption(dataKeys),
      options: {
        ...options,
        name: options.name === undefined ? undefined : `${options.name}-encrypted`,
        batchingEnabled: false,
        encryptionKeys: undefined,
        cryptoKeyReader: undefined,
      },
    });
  }

  /**
   * Resolves once the copy is persisted. Rejects like `createProducer` and `send`.
   *
   * Properties are never encrypted, and an error may quote the value. So the reason of an encrypted copy goes to the log.
   *
   * @param writer undefined if the message has no schema, and so was decoded with the consumer's
   */
  async send<T>(copy: ProducerMessage<Uint8Array>, message: Message<T>, writer: SchemaInfo | undefined): Promise<void> {
    const { [REASON_PROPERTY]: reason = HIDDEN_REASON, ...others }: Record<string, string> = copy.properties ?? {};
    const isEncrypted = this.#hasOwnKeys || message.encryptionContext !== undefined;
    if (!isEncrypted || reason === HIDDEN_REASON) return this.#store(copy, message, writer);
    await this.#store({ ...copy, properties: { ...others, [REASON_PROPERTY]: HIDDEN_REASON } }, message, writer);
    // The line names the original as the copy does. It has no limit on repeats, because nothing else keeps the reason.
    const { [DEAD_LETTER_PROPERTIES.realTopic]: topic, [DEAD_LETTER_PROPERTIES.originMessageId]: messageId } = others;
    const { context, options } = this.#settings;
    const text = `the encrypted copy of message ${messageId} of ${topic} in ${options.topic} omits its reason: ${reason}`;
    reportEach(context.logger, "warn", "PULSEWIRE_DEAD_LETTER", text, { topic, messageId });
  }

  /**
   * The topic may reject the writer's schema: it sees versions in the order that messages fail, and may be shared or
   * hold a reader's schema. The copy then carries the schema in a property.
   */
  async #store<T>(
    copy: ProducerMessage<Uint8Array>,
    message: Message<T>,
    writer: SchemaInfo | undefined,
  ): Promise<void> {
    const { [SCHEMA_PROPERTY]: _, ...properties }: Record<string, string> = copy.properties ?? {};
    const info = writer ?? this.#reader;
    const isRaw = properties[RAW_ENTRY_PROPERTY] !== undefined;
    // A topic with messages but no schema would refuse consumers that have one.
    if (isRaw) await this.#producer.open(info);
    else if (info === undefined || !this.#carried.has(info)) {
      try {
        return await this.#send({ ...copy, properties, schema: passthroughSchema(info) }, message);
      } catch (error) {
        if (info === undefined || !hasCode(error, "INCOMPATIBLE_SCHEMA")) throw error;
        this.carry(info);
      }
    }
    const property = isRaw ? formatSchemaProperty(RAW_ENTRY_SCHEMA) : writer && this.#carried.get(writer);
    if (property !== undefined) properties[SCHEMA_PROPERTY] = property;
    // Consumers load one schema per entry, and a message with a delivery time is never batched.
    const deliverAfterMs = copy.deliverAfterMs ?? (this.#isBatching ? 0 : undefined);
    await this.#send({ ...copy, properties, deliverAfterMs, schema: passthroughSchema(undefined) }, message);
  }

  /** Makes copies carry this schema in a property, so that it is not registered. */
  carry(info: SchemaInfo): void {
    if (!this.#carried.has(info)) this.#carried.set(info, formatSchemaProperty(info));
  }

  async #send<T>(copy: ProducerMessage<Uint8Array>, message: Message<T>): Promise<void> {
    const { encryptionContext } = message;
    // Ciphertext that this consumer could not decrypt is unreadable without its original data keys.
    const keepsKeys = encryptionContext !== undefined && (encryptionContext.isDecryptionFailed || !this.#hasOwnKeys);
    if (keepsKeys) await this.#encrypting.send(copy, ReceivedMessage.entryOf(message));
    else await this.#producer.send(copy);
  }

  /** @param drain whether to wait for pending sends */
  async close(drain: boolean): Promise<void> {
    await Promise.all([this.#producer.close(drain), this.#encrypting.close(drain)]);
  }
}
