import { BaseOptionReader, MAX_TIMER_MS, type OptionProblem } from "@pulsewire/protocol/internal";
import { InvalidConfigurationError } from "../errors.ts";

/** Validates options and throws an InvalidConfigurationError that lists every problem. */
export class OptionReader extends BaseOptionReader {
  protected createError(subject: string, problems: readonly OptionProblem[]): Error {
    return new InvalidConfigurationError(subject, problems);
  }

  /** Reads an integer. The default maximum suits both timers and the service's 32-bit query parameters. */
  range(name: string, fallback: number, min: number, max: number = MAX_TIMER_MS): number {
    return this.integer(name, { default: fallback, min, max });
  }

  /** Reads an optional string, which must not be blank. */
  override text(name: string): string | undefined {
    const isValid = (value: unknown): value is string => typeof value === "string" && value.trim() !== "";
    return this.value(name, undefined, isValid, "a non-empty string");
  }
}
