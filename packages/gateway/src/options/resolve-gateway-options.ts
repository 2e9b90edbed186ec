import { InvalidConfigurationError } from "@pulsewire/client";
import { adaptPino, OperatorLog, schemaOfDefinition } from "@pulsewire/client/internal";
import {
  BaseOptionReader,
  isFunction,
  MAX_TIMER_MS,
  type OptionProblem,
  type Resolved,
  safeLogger,
  silentLogger,
} from "@pulsewire/protocol/internal";
import { forwardsCredentials } from "../clients/own-credentials.ts";
import { AllowedTopics } from "../topics/allowed-topics.ts";
import { isTopic, isTopicList, readTopicEntries } from "../topics/topic-entries.ts";
import type { AllowTopics, GatewayOptions } from "./gateway-options.ts";

export type ResolvedGatewayOptions = Resolved<
  Omit<GatewayOptions, "allowTopics">,
  "authorize" | "cryptoKeyReader" | "maxTotalBufferedBytes"
> & { readonly allowTopics: AllowedTopics | undefined; readonly operatorLog: OperatorLog };
type Option<K extends keyof GatewayOptions> = NonNullable<GatewayOptions[K]>;

const SUBJECT = "gateway options";

class OptionReader extends BaseOptionReader {
  protected createError(subject: string, problems: readonly OptionProblem[]): Error {
    return new InvalidConfigurationError(subject, problems);
  }
}

/** Applies defaults. @throws InvalidConfigurationError listing every invalid option */
export function resolveGatewayOptions(given: GatewayOptions): ResolvedGatewayOptions {
  const options = new OptionReader(SUBJECT, given);
  // null also selects the default. The maximum timer delay exceeds the maximum string length, so it suits sizes too.
  const integer = (name: keyof GatewayOptions, fallback: number, min: number): number =>
    given[name] === null
      ? (options.value(name, null, (value) => value === null, "null") ?? fallback)
      : options.integer(name, { default: fallback, min, max: MAX_TIMER_MS });
  const resolved: Omit<ResolvedGatewayOptions, "allowTopics" | "operatorLog"> = {
    client: options.required("client", given.client, isClient, "a PulsarClient or a function that returns one"),
    authorize: options.value("authorize", undefined, isFunction<Option<"authorize">>, "a function"),
    cryptoKeyReader: options.value(
      "cryptoKeyReader",
      undefined,
      isKeyReader,
      "an object with getPublicKey and getPrivateKey",
    ),
    servesStatistics: options.boolean("servesStatistics", false),
    logger: safeLogger(
      adaptPino(options.value("logger", silentLogger, isLogger, "an object with debug, info, warn and error")),
    ),
    callbackTimeoutMs: integer("callbackTimeoutMs", 60_000, 1),
    maxSessions: integer("maxSessions", 10_000, 1),
    maxTextFrameSizeBytes: integer("maxTextFrameSizeBytes", 1_048_576, 1),
    maxBufferedBytes: integer("maxBufferedBytes", 16 * 1024 * 1024, 1),
    maxTotalBufferedBytes: options.value("maxTotalBufferedBytes", undefined, isSize, "an integer of at least 1"),
    sessionIdleTimeoutMs: integer("sessionIdleTimeoutMs", 300_000, 1),
    maxSessionAgeMs: integer("maxSessionAgeMs", 0, 0),
    pingIntervalMs: integer("pingIntervalMs", 0, 0),
  };
  if (resolved.pingIntervalMs > resolved.sessionIdleTimeoutMs) {
    const expected = `at most sessionIdleTimeoutMs (${resolved.sessionIdleTimeoutMs}), which would close a quiet session first`;
    options.reject("pingIntervalMs", expected);
  }
  const list = readAllowTopics(options, resolved.client);
  // Rejects unknown options. A misspelt `authorize` would disable authorisation.
  options.finish();
  const entries = list === undefined || list === "any" ? undefined : readTopicEntries(list, SUBJECT);
  // An unusable validator must fail the start, not the first producer.
  for (const { definition } of entries?.values() ?? []) if (definition !== undefined) schemaOfDefinition(definition);
  const allowTopics = entries && new AllowedTopics(entries);
  const operatorLog = new OperatorLog("the WebSocket gateway", resolved.logger);
  return Object.freeze({ ...resolved, allowTopics, operatorLog });
}

function readAllowTopics(options: OptionReader, client: Option<"client">): AllowTopics | undefined {
  const expected =
    'an array of the topics that sessions may read, such as ["news", { topic: "chat", publish: true }], or "any" if "authorize" checks each topic';
  const isValid = (value: unknown): value is AllowTopics => value === "any" || isTopicList(value);
  if (!forwardsCredentials(client, { authorization: undefined })) {
    return options.required("allowTopics", [], isValid, expected);
  }
  const list = options.value("allowTopics", undefined, isValid, expected);
  if (Array.isArray(list) && !list.every(isTopic)) {
    options.reject("allowTopics", "names or definitions, because the broker's grants decide what each caller may do");
  }
  return list;
}

function isSize(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 1;
}

function isClient(value: unknown): value is Option<"client"> {
  return typeof value === "function" || (typeof value === "object" && value !== null);
}

function isKeyReader(value: unknown): value is Option<"cryptoKeyReader"> {
  return typeof (value as Option<"cryptoKeyReader"> | null)?.getPublicKey === "function";
}

function isLogger(value: unknown): value is Option<"logger"> {
  return typeof value === "object" && value !== null;
}
