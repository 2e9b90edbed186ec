import { isRecord, type Logger, readCallOptions } from "@pulsewire/protocol/internal";

/** Options for a cancellable call. */
export interface CallOptions {
  /**
   * Aborts the call, which rejects with the signal's reason. Partly created resources are cleaned up, but a request
   * that was already sent, such as a seek, may still take effect.
   */
  readonly signal?: AbortSignal | undefined;
}

const SIGNAL = ["signal"];

/** The options of each public call. Any other call takes only a signal. A type test checks each list. */
export const CALL_OPTIONS = {
  "send()": ["transaction", "signal", "copy"],
  "sendMany()": ["transaction", "signal", "copy"],
  "producer.close()": ["drain", "signal"],
  "receive()": ["timeoutMs", "signal"],
  "readNext()": ["timeoutMs", "signal"],
  "acknowledge()": ["transaction"],
  "acknowledgeCumulative()": ["transaction"],
  "negativeAcknowledge()": ["delayMs"],
  "reconsumeLater()": ["properties", "signal"],
  "reconsumeLaterCumulative()": ["properties", "signal"],
  "deadLetter()": ["properties", "signal"],
  "removeTopic()": ["unsubscribe", "signal"],
  "unsubscribe()": ["force", "signal"],
  "client.close()": ["drain", "timeoutMs", "signal"],
  "worker.close()": ["drain", "timeoutMs", "signal"],
  "checkHealth()": ["timeoutMs", "topics", "allowMissingTopics", "countRefusals", "signal"],
  "checkReadiness()": ["timeoutMs", "signal"],
  "a transaction": ["timeoutMs", "scalable"],
} as const;

const OPTIONS: ReadonlyMap<string, readonly string[]> = new Map(Object.entries(CALL_OPTIONS));

/** These reject unknown options themselves, so those are passed on. */
const STRICT: ReadonlySet<string> = new Set([
  "client.close()",
  "worker.close()",
  "checkHealth()",
  "checkReadiness()",
  "a transaction",
]);

const NONE = Object.freeze({});

/** Returns the options of a public call, with obvious mistakes corrected. Warns once about any others. */
export function callOptions<O extends object>(call: string, given: O | undefined, logger: Logger): Partial<O> {
  if (given === undefined) return NONE;
  const names = OPTIONS.get(call) ?? SIGNAL;
  if (!STRICT.has(call) || !isRecord(given)) return readCallOptions(call, names, given, logger);
  const others = Object.keys(given).filter((name) => name !== "timeout" && !names.includes(name));
  return readCallOptions(call, [...names, ...others], given, logger);
}
