import type { Schema } from "@pulsewire/client";
import type { Request, Response } from "express";
import type { PublishResult } from "../broker/publisher.ts";
import type { Decision } from "../http/authorization.ts";
import {
  checkOptions,
  either,
  FUNCTION,
  integerFrom,
  OBJECT,
  type OptionRule,
  oneOf,
  required,
  STRING,
  STRINGS,
} from "../options/check-options.ts";
import type { IdempotencyOptions } from "./idempotency.ts";
import type { Validator } from "./validation.ts";

/** Derives a value from a request. May be async. */
export type FromRequest<T> = (request: Request) => T | Promise<T>;

/** Options for a publish route. Only `topic` is required. */
export interface PublishOptions {
  /**
   * The topic, or a function that returns it. If callers can influence the result, also set `allowTopics` or
   * `authorize`.
   */
  readonly topic: string | FromRequest<string>;
  /** Allowed topics, as short (`orders`) or full names. Other topics get a 403. Default all. */
  readonly allowTopics?: readonly string[] | undefined;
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
   * `request.rawBody`.
   */
  readonly verify?: ((request: Request, rawBody: Buffer) => boolean | Promise<boolean>) | undefined;
  /**
   * The payload: the parsed body as JSON, the raw body, or a function's result. Bytes and strings are sent unchanged,
   * `null` as a null value and anything else as JSON. Default `json`.
   */
  readonly body?: "json" | "raw" | FromRequest<unknown> | undefined;
  /** A Standard Schema (zod, valibot, ArkType, ...) or an equivalent function. Its output is published. */
  readonly validate?: Validator | undefined;
  /**
   * Encodes the payload and is registered with the topic, e.g. the client's `Schema.json(...)` or `Schema.avro(...)`. A
   * body that does not match gets a 422. Default: bytes, with no schema registered.
   */
  readonly schema?: Schema<unknown> | undefined;
  /** Response status when `validate` fails. Default 422. */
  readonly invalidStatus?: 400 | 422 | undefined;
  /** Message key. */
  readonly key?: FromRequest<string | undefined> | undefined;
  /** Message properties, in addition to those the route sets. */
  readonly properties?: FromRequest<Readonly<Record<string, string>>> | undefined;
  /** Time at which the event occurred. */
  readonly eventTime?: FromRequest<Date | number | undefined> | undefined;
  /** Delivery delay in milliseconds. Applies to Shared and Key_Shared subscriptions. */
  readonly deliverAfterMs?: FromRequest<number | undefined> | undefined;
  /**
   * Caller-assigned sequence id, scoped to `producerName`. With deduplication enabled, the broker drops any id at or
   * below the highest stored one and the response has `duplicate: true`, so send requests sequentially.
   */
  readonly sequenceId?: FromRequest<bigint | number | undefined> | undefined;
  /**
   * Producer name, which deduplication is keyed on. Only one process can use it at a time; others respond with 409.
   * Default: unique per process.
   */
  readonly producerName?: string | undefined;
  /** Headers to copy to message properties, with lowercase names, e.g. `["traceparent"]`. Default none. */
  readonly propagate?: readonly string[] | undefined;
  /** Maximum payload size. Larger payloads get a 413. Defaults to the broker's limit, minimum 1. */
  readonly maxBytes?: number | undefined;
  /**
   * `receipt` responds once the message is stored. `none` responds immediately and reports failures only to `onError`.
   * Default `receipt`.
   */
  readonly wait?: "receipt" | "none" | undefined;
  /** Success status, for callers that require 200. Default 202. */
  readonly status?: 200 | 202 | undefined;
  /**
   * Publish timeout in milliseconds. Responds with 504, or 503 if nothing was sent yet. Defaults to
   * `producer.sendTimeoutMs`, minimum 1.
   */
  readonly timeoutMs?: number | undefined;
  /** Deduplicates retries by a caller-supplied key. Default off. Incompatible with `wait: "none"`. */
  readonly idempotency?: IdempotencyOptions | undefined;
  /** Returns the `Location` header for the stored message. Default none. Incompatible with `wait: "none"`. */
  readonly location?: ((result: PublishResult, request: Request) => string) | undefined;
  /** Sends a custom success response. Incompatible with `wait: "none"`. */
  readonly respond?: ((request: Request, response: Response, result: PublishResult) => void) | undefined;
  /** Called with the HttpProblem or error for every failed publish. Does not affect the response. */
  readonly onError?: ((error: unknown, request: Request) => void) | undefined;
}

const NOT_WITH_NONE = { expected: 'omitted when wait is "none"', accepts: () => false };

/** @throws InvalidConfigurationError listing every invalid option */
export function checkPublishOptions(options: PublishOptions): void {
  const withReceipt = (rule: OptionRule): OptionRule => (options?.wait === "none" ? NOT_WITH_NONE : rule);
  checkOptions("publish options", options, {
    topic: required(either(STRING, FUNCTION)),
    allowTopics: STRINGS,
    allowScalableTopics: oneOf(true, false),
    authorize: FUNCTION,
    verify: FUNCTION,
    body: either(oneOf("json", "raw"), FUNCTION),
    validate: either(OBJECT, FUNCTION),
    invalidStatus: oneOf(400, 422),
    schema: OBJECT,
    key: FUNCTION,
    properties: FUNCTION,
    eventTime: FUNCTION,
    deliverAfterMs: FUNCTION,
    sequenceId: FUNCTION,
    producerName: STRING,
    propagate: STRINGS,
    maxBytes: integerFrom(1),
    wait: oneOf("receipt", "none"),
    status: oneOf(200, 202),
    timeoutMs: integerFrom(1),
    idempotency: withReceipt(OBJECT),
    location: withReceipt(FUNCTION),
    respond: withReceipt(FUNCTION),
    onError: FUNCTION,
  });
}
