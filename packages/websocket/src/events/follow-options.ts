import { isFamily, partsOf, wholeFamily } from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import { InvalidConfigurationError } from "../errors.ts";
import { OptionReader } from "../options/option-reader.ts";
import type { StateChange } from "../session/session.ts";
import type { TokenSource } from "../session/token.ts";

/** A message of an event stream. */
export interface EventMessage<Value = string> {
  /** The validated value, or the event's text without a `topic`. Null for a message without a value. */
  readonly value: Value | null;
  /** The position after this message. Pass it as `lastEventId` to resume there. */
  readonly id: string;
  /** The value of the route's `eventProperty`, or `message`. */
  readonly type: string;
  /**
   * The key of a message without a value, which says what was deleted. A route sends it if it has `channels` or
   * `snapshot`, or streams all the values of a definition. Other messages arrive without their key, which may be
   * private.
   */
  readonly key?: string;
}

/** Takes the place of messages that an event stream cannot deliver. */
export interface EventGap {
  /**
   * The reason. A newer server may send other codes.
   *
   * `UNKNOWN_POSITION` has these causes, also for a WebSocket reader:
   * - On a non-persistent topic, the page reconnected, or the server lost its broker.
   * - The position is beyond the end of a partition, for example because it is from another cluster.
   * - The topic has another history, as after a restored backup.
   * - The event id is malformed, or names only other topics.
   * - A WebSocket reader was disconnected before it learned its start position, or the broker was too slow to confirm a
   *   position.
   */
  readonly code: "TOO_LARGE" | "UNREADABLE" | "INVALID_VALUE" | "EXPIRED" | "FELL_BEHIND" | "UNKNOWN_POSITION";
  /** A description for logs. */
  readonly detail: string;
  /** The position at which the stream continues. */
  readonly id: string;
}

/** Options for {@link followEvents}. Only `onMessage` is required. */
export interface FollowEventsOptions<Value = string> {
  /**
   * Validates and types each value. An invalid one becomes a gap. Omit it if the route's `map` sends another shape, or
   * if the schema is Avro or Protobuf, whose values arrive as JSON text.
   */
  readonly topic?: TopicDefinition<Value> | undefined;
  /** Sent as `Authorization: Bearer`. A function is called for each connection. */
  readonly token?: TokenSource | undefined;
  /** Additional request headers. */
  readonly headers?: Readonly<Record<string, string>> | undefined;
  /** Set `include` to send cookies to another origin. Default `same-origin`. */
  readonly credentials?: "omit" | "same-origin" | "include" | undefined;
  /** Resumes after the message with this `id`. By default the stream starts at the route's `from`. Omit it with `onSnapshot`. */
  readonly lastEventId?: string | null | undefined;
  /**
   * Disconnects while the tab is hidden, and catches up when it is shown. Over HTTP/1.1, six open streams block all other
   * requests to a site. Has no effect in a worker or in Node. Default false.
   */
  readonly pauseWhenHidden?: boolean | undefined;
  /** Closes the stream. */
  readonly signal?: AbortSignal | undefined;
  /** Called for each message, in order. The next one waits for a returned promise. An error fails the stream. */
  readonly onMessage: (message: EventMessage<Value>) => unknown;
  /**
   * Called like `onMessage`, with the current state from the route's `snapshot`. Replace everything that the page shows.
   * It comes before the first message, and again whenever the stream cannot resume. If the route has no `snapshot`, the
   * stream fails with `NOT_SUPPORTED`.
   */
  readonly onSnapshot?: ((values: Value[]) => unknown) | undefined;
  /** Called like `onMessage`, where messages may be missing. By default, a gap logs a warning. */
  readonly onGap?: ((gap: EventGap) => unknown) | undefined;
  /** Called when the state changes, and with `reconnecting` after each failed attempt or on a pause. */
  readonly onStateChange?: ((change: StateChange) => void) | undefined;
}

/** Returns the absolute URL. @throws InvalidConfigurationError listing every invalid option */
export function checkOptions(url: string | URL, options: unknown): URL {
  if (isFamily(Object(options).topic))
    throw new InvalidConfigurationError("followEvents options", [wholeFamily("topic")]);
  const read = new OptionReader("followEvents options", options);
  const check = (name: string, isValid: (value: unknown) => boolean, expected: string): unknown =>
    read.value(name, undefined, (value): value is unknown => isValid(value), expected);
  check("topic", isTextDefinition, "a topic definition of JSON or strings");
  check("token", (value) => typeof value === "string" || isFunction(value), "a string or a function");
  check("headers", isHeaders, "valid HTTP headers other than Last-Event-ID");
  read.oneOf("credentials", ["omit", "same-origin", "include"], "omit");
  check("lastEventId", (value) => value === null || typeof value === "string", "a string");
  if (read.has("onSnapshot") && Object(options).lastEventId) {
    read.reject("lastEventId", "omitted with onSnapshot, because a page that resumes gets no snapshot");
  }
  check("pauseWhenHidden", (value) => typeof value === "boolean", "true or false");
  read.object<AbortSignal>("signal", ["addEventListener"]);
  read.required("onMessage", undefined, isFunction, "a function");
  for (const name of ["onSnapshot", "onGap", "onStateChange"]) check(name, isFunction, "a function");
  // Resolves a relative URL as `fetch` does.
  const absolute = attempt(() => new Request(url).url) ?? "";
  if (!/^https?:/.test(absolute)) {
    read.problem(
      "url",
      String(url).replace(/\/\/.*@|\?.*/g, "…"),
      "an HTTP URL without a password, or a path in a page",
    );
  }
  read.finish();
  return new URL(absolute);
}

/** A route sends the values of a binary schema as JSON, which that schema would misread. */
function isTextDefinition(value: unknown): boolean {
  const parts = partsOf(value);
  return parts !== undefined && ["JSON", "STRING", undefined].includes(parts.schema.info?.type);
}

/** A fixed `Last-Event-ID` would repeat messages after each reconnect. */
function isHeaders(value: unknown): boolean {
  return attempt(() => new Headers(Object(value)))?.has("Last-Event-ID") === false;
}

function isFunction(value: unknown): value is unknown {
  return typeof value === "function";
}

function attempt<T>(create: () => T): T | undefined {
  try {
    return create();
  } catch {
    return undefined;
  }
}
