import type { Schema } from "@pulsewire/client";
import type { Resolved } from "@pulsewire/protocol/internal";
import { isFunction } from "@pulsewire/protocol/internal";
import type { Request, Response } from "express";
import { readTopicRules } from "../broker/chosen-topic.ts";
import type { PublishResult } from "../broker/publisher.ts";
import { isTopic, type RouteTopic } from "../broker/route-topic.ts";
import type { Decision } from "../http/authorization.ts";
import { checkPublishOptions } from "../ineffective-options.ts";
import { isObject, OptionReader } from "../option-reader.ts";
import { checkHeaderName } from "../unmatchable-options.ts";
import type { IdempotencyOptions } from "./idempotency.ts";
import type { Validator } from "./validation.ts";

/** Derives a value from a request. May be async. */
export type FromRequest<T> = (request: Request) => T | Promise<T>;

/** Options for a publish route. Only `topic` is required. */
export interface PublishOptions<Topic = string, Body = unknown> {
  /**
   * The topic's name or definition, or a function that returns one. If callers can influence the result, also set
   * `allowTopics` or `authorize`. A definition validates the body, and sets the schema and the key.
   *
   * With `topicPer`, return the caller's own topic: `(request) => jobs.for(request.user.tenant)`. It needs no
   * `allowTopics`. A body of another tenant gets a 422, and the whole family is refused.
   *
   * The name is validated before `authorize` runs. Whitespace, control characters, `%`, `..`, partition names and other
   * aliases get a 400.
   */
  readonly topic: Topic | FromRequest<Topic>;
  /**
   * Allowed topics, as short (`orders`) or full names, or as definitions. Other topics get a 403. Default all. If
   * `topic` gives only a name, its definition here applies.
   */
  readonly allowTopics?: readonly Topic[] | undefined;
  /**
   * Whether a `topic` function may return a `topic://` name. That name also reaches the `persistent://` topic of the same
   * name, so `authorize` must check both forms. Default true with `allowTopics`, otherwise false.
   */
  readonly allowScalableTopics?: boolean | undefined;
  /**
   * Authorizes a request. Return `true` to allow it, `false` for a 403, or `{ status, reason }`.
   *
   * @param topic the full name of the target topic
   */
  readonly authorize?: ((request: Request, topic: string) => Decision | Promise<Decision>) | undefined;
  /**
   * Verifies the raw body, e.g. with {@link hmac}. Any result other than `true` gets a 401. Requires `express.raw()` or
   * `request.rawBody`. A body that was kept as a string works if its bytes can be recovered.
   *
   * Here and for `body: "raw"`, the route can recover only valid UTF-8 from a string: from `request.rawBody`, and
   * from the result of `express.text()` if the request's length is known. For a chunked or compressed request, it
   * assumes that `request.rawBody` is unchanged. If decoding may have lost bytes, such as a byte order mark, the
   * request fails unless an `hmac()` signature confirms them.
   *
   * Check the sender's timestamp yourself, in `authorize`.
   */
  readonly verify?: ((request: Request, rawBody: Buffer) => boolean | Promise<boolean>) | undefined;
  /**
   * The payload: the parsed body as JSON, the raw body, or a function's result. Bytes and strings are sent unchanged,
   * `null` as a null value and anything else as JSON. Default `json`.
   *
   * The message's `content-type` property describes the stored payload. Override it in `properties`.
   *
   * With a definition in `topic` and no `validate`, the compiler rejects a function whose result cannot fit it.
   *
   * That check reports, for example, `body.id does not match`. It accepts missing and misspelled fields, and whatever
   * may be valid at run time. It covers five levels of ArkType, and of the scalars, objects, arrays and unions of Zod 4
   * and Valibot. It skips other validators, and definitions with a `schema` or the declared type `TopicDefinition`. For
   * an exact check, declare the result as `InputOf<typeof orders>`. For no check, declare it as `unknown`.
   */
  readonly body?: "json" | "raw" | FromRequest<Body> | undefined;
  /**
   * A Standard Schema (zod, valibot, ArkType, ...) or an equivalent function. Either may be async. Its output is published.
   *
   * A Standard Schema reads JSON as a definition's validator does, with dates and bigints. If it describes an object or an
   * array, a raw body is parsed for it. A function gets the value unchanged.
   */
  readonly validate?: Validator | undefined;
  /**
   * Encodes the payload and is registered with the topic, e.g. the client's `Schema.json(...)` or `Schema.avro(...)`. A
   * body that does not match gets a 422. Default: bytes, with no schema registered. Omit it with a topic definition.
   */
  readonly schema?: Schema<unknown> | undefined;
  /** Response status when `validate` fails. Requires `validate`. Default 422. */
  readonly invalidStatus?: 400 | 422 | undefined;
  /** Message key. Omit it if the topic's definition has a key. */
  readonly key?: FromRequest<string | undefined> | undefined;
  /**
   * Message properties, in addition to those the route sets.
   *
   * The route sets `content-type`, unless the value is null. The request's own bytes or text keep the request's
   * type, but a text's `charset` becomes `utf-8`. JSON gets `application/json`, but a type such as
   * `application/cloudevents+json` stays if the value keeps all top-level fields of the body. Avro gets
   * `application/avro`, and Protobuf `application/x-protobuf`. Other strings get `text/plain; charset=utf-8`, and other
   * bytes `application/octet-stream`. Pulsewire never reads that property, and `request.pulsar` does not set it.
   *
   * The idempotency header becomes a property too, with a lowercase name.
   */
  readonly properties?: FromRequest<Readonly<Record<string, string>>> | undefined;
  /** Time at which the event occurred. */
  readonly eventTime?: FromRequest<Date | number | undefined> | undefined;
  /** Delivery delay in milliseconds. Applies to Shared and Key_Shared subscriptions of a persistent topic. */
  readonly deliverAfterMs?: FromRequest<number | undefined> | undefined;
  /**
   * Caller-assigned sequence id. Requires `producerName`. With deduplication enabled, the broker drops any id at or
   * below the highest stored one and the response has `duplicate: true`, so send requests sequentially.
   */
  readonly sequenceId?: FromRequest<bigint | number | undefined> | undefined;
  /**
   * Producer name, which deduplication is keyed on. Only one process can use it at a time; others respond with 409.
   * Default: unique per process.
   */
  readonly producerName?: string | undefined;
  /**
   * Whether messages may share a batch. Turn it off if the topic has a transactional handler. Defaults to
   * `producer.batchingEnabled`, and so to true.
   */
  readonly batchingEnabled?: boolean | undefined;
  /** Headers to copy to message properties, with lowercase names, e.g. `["traceparent"]`. No patterns. Default none. */
  readonly propagate?: readonly string[] | undefined;
  /** Maximum payload size. Larger payloads get a 413. Defaults to the broker's limit, minimum 1. */
  readonly maxBytes?: number | undefined;
  /**
   * `receipt` responds once the message is stored. `none` responds immediately and reports failures only to `onError` and the log.
   * Both respond with 429 at `maxPendingRequestBytes`. Default `receipt`.
   */
  readonly wait?: "receipt" | "none" | undefined;
  /** Success status, for callers that require 200. Default 202. */
  readonly status?: 200 | 202 | undefined;
  /**
   * Publish timeout in milliseconds. Responds with 504, or 503 if nothing was sent yet. From 1 to
   * `producer.sendTimeoutMs`, which is the default.
   */
  readonly timeoutMs?: number | undefined;
  /** Deduplicates retries by a caller-supplied key. Default off. Incompatible with `wait: "none"`. */
  readonly idempotency?: IdempotencyOptions | undefined;
  /** Returns the `Location` header for the stored message. Default none. Incompatible with `wait: "none"`. */
  readonly location?: ((result: PublishResult, request: Request) => string) | undefined;
  /**
   * Sends a custom success response. The caller is disconnected unless that starts within `callbackTimeoutMs`.
   * Incompatible with `wait: "none"`.
   */
  readonly respond?: ((request: Request, response: Response, result: PublishResult) => void) | undefined;
  /** Called with the HttpProblem or error for every failed publish. Does not affect the response. */
  readonly onError?: ((error: unknown, request: Request) => void) | undefined;
}

type Defaulted = "allowScalableTopics" | "body" | "invalidStatus" | "propagate" | "wait" | "status";

export type ResolvedPublishOptions = Resolved<PublishOptions<RouteTopic>, Exclude<keyof PublishOptions, Defaulted>>;

/** Applies defaults. @throws InvalidConfigurationError listing every invalid option */
export function resolvePublishOptions(given: PublishOptions<RouteTopic>): ResolvedPublishOptions {
  const read = new OptionReader("publish options", given);
  const wait = read.oneOf("wait", ["receipt", "none"], "receipt");
  const hasReceipt = wait === "receipt";
  const resolved: ResolvedPublishOptions = {
    topic: read.required("topic", "", isTopicOption, "a non-empty string, a topic definition or a function"),
    ...readTopicRules(read),
    verify: read.callback("verify"),
    body: read.checked("body", isBody, '"json" or "raw" or a function') ?? "json",
    validate: read.checked("validate", (value) => isObject(value) || isFunction(value), "an object or a function"),
    invalidStatus: read.oneOf("invalidStatus", [400, 422], 422),
    schema: read.anyObject("schema"),
    key: read.callback("key"),
    properties: read.callback("properties"),
    eventTime: read.callback("eventTime"),
    deliverAfterMs: read.callback("deliverAfterMs"),
    sequenceId: read.callback("sequenceId"),
    producerName: read.text("producerName"),
    batchingEnabled: read.has("batchingEnabled") ? read.boolean("batchingEnabled", true) : undefined,
    propagate: read.texts("propagate") ?? [],
    maxBytes: read.int32("maxBytes", undefined),
    wait,
    status: read.oneOf("status", [200, 202], 202),
    timeoutMs: read.int32("timeoutMs", undefined),
    idempotency: hasReceipt ? read.anyObject("idempotency") : read.omitted("idempotency", 'wait is "none"'),
    location: hasReceipt ? read.callback("location") : read.omitted("location", 'wait is "none"'),
    respond: hasReceipt ? read.callback("respond") : read.omitted("respond", 'wait is "none"'),
    // It may be a method that uses `this`.
    onError: read.callback("onError")?.bind(given),
  };
  read.finish();
  for (const header of resolved.propagate) checkHeaderName("propagate", header);
  checkPublishOptions(resolved);
  return resolved;
}

function isTopicOption(value: unknown): value is ResolvedPublishOptions["topic"] {
  return isTopic(value) || isFunction(value);
}

function isBody(value: unknown): boolean {
  return value === "json" || value === "raw" || isFunction(value);
}
