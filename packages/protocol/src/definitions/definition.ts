import type { Schema } from "../schema-info/schema.ts";
import type { OutputOf, StandardValidator, InputOf as ValidatorInput } from "../validation/standard-schema.ts";
import type { WhenMissing } from "../validation/when-missing.ts";

/**
 * A topic's name, value and key, from `defineTopic()`. Pass it in place of the topic's name.
 *
 * With `isolatedDeclarations`, annotate an exported definition as `TopicDefinition<Order, OrderInput>`.
 *
 * @typeParam Value what consumers receive
 * @typeParam Input what publishers send, which may omit the fields that have a default
 * @typeParam Lenient never set it. It names the fields that the compiler must not check in a publish route's `body`, and
 * does not affect assignability.
 */
export interface TopicDefinition<Value = unknown, Input = unknown, Lenient = string> {
  readonly kind: "topic";
  /** The topic's name, as it was given. */
  readonly name: string;
  /** Returns the same definition under another name, for an environment or a dead letter topic. */
  named(name: string): TopicDefinition<Value, Input, Lenient>;
  /**
   * Validates a message's JSON, such as the `data` of a server-sent event, and restores its dates and bigints.
   * It reads as a consumer does, so a missing nullable field becomes null. Do not check a publisher's body with it.
   *
   * @throws SyntaxError, or TypeError with the validator's `issues`
   * @throws TypeError if the validator would fill in a field that a server with another definition has hidden
   */
  parse(json: string): Value;
  /**
   * Validates a value and returns its JSON, such as the body for a publish route. Unlike `JSON.stringify`, it writes bigints.
   *
   * @throws TypeError with the validator's `issues`
   */
  stringify(value: Input): string;
  /** Returns the name. */
  toString(): string;
  /** Exists only in the types. */
  readonly "~types"?: { readonly value: Value; readonly input: Input };
}

/** A request and its reply, from `defineRequest()`. */
export interface RequestDefinition<Value = unknown, Input = unknown, Reply = unknown, ReplyInput = unknown> {
  readonly kind: "request";
  /** The name of the request topic, as it was given. */
  readonly name: string;
  /** Returns the same definition under another name. */
  named(name: string): RequestDefinition<Value, Input, Reply, ReplyInput>;
  /** Returns the name. */
  toString(): string;
  /** Exists only in the types. */
  readonly "~types"?: {
    readonly value: Value;
    readonly input: Input;
    readonly reply: Reply;
    readonly replyInput: ReplyInput;
  };
}

/**
 * A definition with `topicPer`, which stands for one topic per tenant. Producers, workers and NestJS handlers take the
 * whole family. Everything else takes one member, from {@link for}.
 */
export interface TopicFamily<Value = unknown, Input = unknown, Lenient = string>
  extends TopicDefinition<Value, Input, Lenient> {
  /**
   * Returns the ordinary definition of one tenant's topic, for routes, streams and statistics. A send to it rejects if
   * the value belongs to another tenant.
   *
   * @throws TypeError with the `code` `INVALID_TENANT_ID` for an empty or ill-formed id, or one of over 128 characters
   * once escaped
   */
  for(id: TenantId): TopicDefinition<Value, Input, Lenient>;
  /** Returns the same family under another name, for an environment. */
  named(name: string): TopicFamily<Value, Input, Lenient>;
}

/** A number must be an integer, and means the same tenant as its digits. */
export type TenantId = string | number | bigint;

/** Gives each tenant a topic of its own, named `<name>=<id>=`. */
export interface TopicPer<Value, Subscription extends string = string> {
  /**
   * Returns the id of a value's tenant. It receives the validated value, with its defaults. The id becomes part of a
   * topic's name, so take it from authentication, and keep personal data out of it.
   */
  readonly of: (value: Value) => TenantId;
  /** The family's only subscription. It is created with each tenant's topic, so jobs wait even if no worker runs. */
  readonly subscription: Subscription;
}

/** The type that consumers receive: `ValueOf<typeof orders>`. */
export type ValueOf<D extends TopicDefinition | RequestDefinition> = NonNullable<D["~types"]>["value"];

/** The type that publishers send, which may omit the fields that have a default: `Producer<InputOf<typeof orders>>`. */
export type InputOf<D extends TopicDefinition | RequestDefinition> = NonNullable<D["~types"]>["input"];

/** The type that the callers of a request receive: `ReplyOf<typeof price>`. */
export type ReplyOf<D extends RequestDefinition> = NonNullable<D["~types"]>["reply"];

/** Options common to all definitions. */
export interface DefinitionOptions<Value> {
  /** The topic's name, e.g. `orders` or `persistent://tenant/namespace/orders`. */
  readonly name: string;
  /**
   * Returns a message's key, or nothing for a message without one. It receives the validated value, with its defaults.
   * A number becomes a string. A send that sets another key rejects.
   *
   * A producer's interceptors run before this function. No key can be derived from a null value, so pass `key` to
   * `send()` with such a value. A `SEPARATED` key/value schema sets the key itself, so it takes no function.
   */
  readonly key?: ((value: Value) => string | number | bigint | null | undefined) | undefined;
  /**
   * Hashes the keys into this many groups, from 1 to 1024, so that different keys can share a batch. That makes a busy
   * topic several times faster. Each key stays in order, but messages with different keys can overtake each other.
   * Needs `key`. Scalable and non-persistent topics ignore it. Default none.
   *
   * All publishers must use the same number. Stop them and let the backlog empty before you set or change it.
   *
   * `batchingType: "KeyBased"` has no effect with groups. `batchingMaxMessages` and `batchingMaxBytes` apply to each
   * group's batch. Batches may leave sooner once half of `maxPendingMessages` or `memoryLimitBytes` is in use.
   *
   * The group is sent as the message's `orderingKey`, so you cannot set your own. A republished message keeps its old
   * group, unless the definition has a key. Partition routing and compaction use the key, whereas sticky hash ranges
   * and a reader's `keyHashRanges` use the group. Other clients' consumers may handle a group one message at a time.
   *
   * Groups do not speed up messages that are encrypted, have sequence ids or come from the gateway. Nor do they speed
   * up requests with the default batching.
   */
  readonly keyGroups?: number | undefined;
  /**
   * The hash that maps keys to partitions, including keys that are set on each message. Scalable topics ignore it.
   * Default none: each producer's own option applies, which defaults to "JavaStringHash".
   *
   * Use "Murmur3_32Hash" for a new partitioned topic with `keyGroups`, and "BoostHash" beside Python's client 3.6.1 or later.
   * Setting or changing it on a topic in use moves keys to other partitions, which breaks their order.
   *
   * It replaces a `hashingScheme` or `messageRouter` that a service sets for all topics. A producer for this topic alone
   * refuses a router or another scheme. A page needs the Pulsewire gateway, with the same scheme in `allowTopics`.
   */
  readonly hashingScheme?: "JavaStringHash" | "Murmur3_32Hash" | "BoostHash" | undefined;
}

/** The option that turns a topic into a {@link TopicFamily}. */
export interface FamilyOptions<Value, Subscription extends string = string> {
  /**
   * Gives each tenant a topic of its own, so that one tenant's backlog never holds up another. Workers share their slots
   * among the tenants. The topic must be persistent, and not scalable. Default none.
   *
   * The producer of a family or a member differs from others:
   *
   * - It refuses `initialSequenceId`, another `initialSubscriptionName` and an exclusive `accessMode`. A `name`, a
   *   `sequenceId` and a null value need a member's producer.
   * - A batch holds at most 16 messages, unless you set `batchingMaxMessages`.
   * - `sendTimeoutMs` includes the time to connect to a tenant's topic. If the broker refuses the topic, its pending
   *   sends reject, the producer stays `ready`, and the next send tries again.
   * - A send that is pending when a partitioned member is deleted recreates only the partitions.
   * - A family's `sendMany()` encodes the whole list at once, even with `blockIfQueueFull`, so that no tenant waits for
   *   another. Its statistics are the totals of all tenants, and its `lastSequenceId` is -1.
   */
  readonly topicPer?: TopicPer<Value, Subscription> | undefined;
}

/**
 * Options for a topic of JSON values.
 *
 * @typeParam Per never set it. Its text appears in the compiler's error for an incomplete `topicPer`.
 */
export interface JsonTopicOptions<V extends StandardValidator, Per = 'an object with "of" and "subscription"'>
  extends DefinitionOptions<OutputOf<V>> {
  /**
   * Validates values on send and receive, and provides their type. Accepts any synchronous https://standardschema.dev
   * implementation. It must accept its own output unchanged.
   *
   * The compiler cannot check that if you call `defineTopic()` inside a generic function. Let such a function return
   * only the validator, as in `validator: envelope(Order)`.
   */
  readonly validator: V & Repeatable<V>;
  /**
   * The Avro definition to register with the broker, or false for none, like `definition` in `Schema.json()`. By
   * default it is derived from the validator. A validator that cannot describe itself as JSON Schema registers none.
   * For another team's topic, `pulsewire schemas generate` prints a definition with their schema here.
   * Pages do not apply this definition's defaults and aliases.
   */
  readonly avroDefinition?: object | string | false | undefined;
  /**
   * Supplies the fields that a stored value lacks, for example after a rename: `{ amount: (stored) => stored.cents }`.
   * It runs on reading, before validation, and never on `send()` or `stringify()`. It does not apply to the reply of a
   * request.
   *
   * - A function runs if its field is absent, or holds a null that the validator rejects or coerces. It must be
   *   synchronous, and may run more than once.
   * - It receives the stored object that should hold the field. That object is not validated, and its dates are
   *   strings.
   * - Its result is validated as if it had been stored, and takes precedence over a default. `undefined` leaves the
   *   field missing.
   * - In a union, it runs for every branch. Return `undefined` for a branch without the field.
   * - For a recursive type, annotate the object as `WhenMissing<Order>`, and let a getter return the object itself.
   *
   * Express routes and the gateway apply it too, and store the completed value. Unlike a consumer, they don't fill a
   * null that the validator rejects. A route skips it if its `body` function returns a part that is not JSON, such as a
   * `URL`. In an event stream, the page's definition supplies the fields.
   */
  readonly whenMissing?: WhenMissing<OutputOf<V>> | undefined;
  /**
   * The estimated memory that the issues of one value may take. Beyond it, validation stops and the value counts as
   * invalid. Default 128 MiB plus 1 KiB per character of the value's JSON, up to the memory limit for one value.
   * With a heap under 256 MB, the default is a third of the heap. `Infinity` turns the limit off, so the validator is
   * not wrapped and may be frozen.
   *
   * An issue counts as about 700 bytes, and much more if it is deeply nested. The issues of a union's discarded
   * branches have a separate limit: 1 GiB plus 16 KiB per character, or this option if that is more.
   *
   * The limits apply to values with more than 512 array items and fields, very long keys, or more than six levels. If
   * plain unions of three or more objects are recursive, or nested three deep, they apply to any nested value.
   * ArkType's predicates can run twice for such a value.
   *
   * An error's `issues` property has all issues, although its text lists only ten.
   *
   * A small invalid value can take 128 MiB, or twice that if it is validated again with Avro defaults. Lower the limit
   * if less heap is free, or if `--max-old-space-size-percentage` gives you less than 256 MB.
   *
   * The limit covers synchronous Zod, Valibot and ArkType validators, also in a route's `validate`. It does not cover
   * one that your own function calls, or the checks after an ArkType morph. To freeze a Zod 4.6 schema, first read its
   * `~standard` property.
   */
  readonly maxValidationBytes?: number | undefined;
  /** See {@link FamilyOptions}. */
  readonly topicPer?: Per | undefined;
  /** Never set it. The text appears in the compiler's error. */
  readonly schema?: 'omitted; pass a validator as "validator"' | undefined;
}

/** Options for a topic with any other schema, such as Avro or Protobuf. */
export interface SchemaTopicOptions<Value, Input = never> extends DefinitionOptions<NoInfer<Value>> {
  /** Encodes and decodes values. A page cannot import the schemas of `@pulsewire/client`. */
  readonly schema: Schema<Value> & { "~input"?(value: Input): void };
  readonly validator?: undefined;
}

/** Options for `defineRequest()`. */
export interface RequestOptions<V extends StandardValidator, R extends StandardValidator>
  extends JsonTopicOptions<V, "omitted for a request"> {
  /** Validates each reply, in the handler's process and in the caller's. */
  readonly reply: R & Repeatable<R>;
  /**
   * With false, requests and replies use non-persistent topics, so they are faster and never reach a disk. A request
   * that no service has room for is dropped, and its call times out. Defaults to the option of the caller or server.
   */
  readonly storeRequests?: boolean | undefined;
}

/**
 * Values are validated on both send and receive. The text appears in the compiler's error.
 *
 * @inline
 */
type Repeatable<V extends StandardValidator> =
  OutputOf<V> extends ValidatorInput<V> ? unknown : "a validator that accepts its own output; transform before sending";
