import { type Logger, warnOnce } from "./logger.ts";
import { MAX_TIMER_MS } from "./timers.ts";

type Options = Readonly<Record<string, unknown>>;

/**
 * Returns the options of a call, which JavaScript callers may have got wrong. Accepts `timeout` for `timeoutMs`, and a
 * bare duration, signal or transaction. Drops anything else with a warning.
 *
 * @param call names the call in the warning, e.g. `receive()`
 * @param names the options that the call has
 */
export function readCallOptions<O extends object>(
  call: string,
  names: readonly string[],
  given: O | undefined,
  logger: Logger,
): Partial<O> {
  if (given === undefined || given === null) return {};
  const bare = bareName(given, names);
  if (bare === undefined && hasOnly(given, names)) return given;

  const entries: Options =
    bare === undefined ? (given as Options) : { [bare]: isDuration(given) ? Math.ceil(given) : given };
  // Read by name, because an option may be inherited or a getter.
  const options = Object.fromEntries(names.map((name) => [name, entries[name]]));
  for (const [name, value] of Object.entries(entries)) {
    if (value === undefined || names.includes(name)) continue;
    if (name === "timeout" && names.includes("timeoutMs") && isDuration(value))
      options["timeoutMs"] ??= Math.ceil(value);
    else {
      const what = bare === undefined ? `the unknown option "${name}"` : `the ${bare || typeof given} argument`;
      const takes = names.length === 0 ? "no options" : `{ ${names.join(", ")} }`;
      const needsSignal = name.startsWith("timeout") && names.includes("signal") && !names.includes("timeoutMs");
      const advice = needsSignal ? ". For a timeout, use AbortSignal.timeout(ms)" : "";
      warnOnce(logger, "PULSEWIRE_IGNORED_OPTION", `${call} ignores ${what}; it takes ${takes}${advice}`);
    }
  }
  return options as Partial<O>;
}

/** Returns the option that a value passed by itself stands for, "" if there is none, or undefined for an object. */
function bareName(given: unknown, names: readonly string[]): string | undefined {
  if (typeof given !== "object") return isDuration(given) ? (names.includes("delayMs") ? "delayMs" : "timeout") : "";
  // Not instanceof, which fails for a signal from another realm and a transaction from another copy of the package.
  const { throwIfAborted, commit } = given as Options;
  if (typeof throwIfAborted === "function") return "signal";
  // As in `acknowledge(first, second)`. A message has no enumerable fields to warn about.
  if ("messageId" in (given as object)) return "message";
  return typeof commit === "function" ? "transaction" : undefined;
}

function hasOnly(given: object, names: readonly string[]): boolean {
  for (const name in given) if (!names.includes(name)) return false;
  return true;
}

function isDuration(value: unknown): value is number {
  return typeof value === "number" && value >= 0 && value <= MAX_TIMER_MS;
}
