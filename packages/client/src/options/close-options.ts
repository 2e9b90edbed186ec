import { MAX_TIMER_MS } from "@pulsewire/protocol/internal";
import { OptionReader } from "./option-reader.ts";

/** Options for closing a client. */
export interface CloseClientOptions {
  /**
   * Whether to wait for running listeners and pending sends, and flush acknowledgements. Default true. If false, pending
   * operations reject with AlreadyClosedError and connections close immediately.
   */
  readonly drain?: boolean | undefined;
  /**
   * Stops draining after this many milliseconds, minimum 0. By default, listeners get the operation timeout and each
   * send its own timeout. Workers get 25 seconds, or the client's `operationTimeoutMs` if that is set.
   */
  readonly timeoutMs?: number | undefined;
  /** Stops draining when aborted, like `timeoutMs`. */
  readonly signal?: AbortSignal | undefined;
}

/** Applies defaults. @throws InvalidConfigurationError listing every invalid option */
export function resolveCloseOptions(given: CloseClientOptions): CloseClientOptions {
  const options = new OptionReader("close options", given);
  const drain = options.boolean("drain", true);
  const timeoutMs = options.integer("timeoutMs", { default: 0, min: 0, max: MAX_TIMER_MS });
  const signal = options.value("signal", undefined, isSignal, "an AbortSignal");
  options.finish();
  return { drain, timeoutMs: options.has("timeoutMs") ? timeoutMs : undefined, signal };
}

function isSignal(value: unknown): value is AbortSignal {
  return value instanceof AbortSignal;
}
