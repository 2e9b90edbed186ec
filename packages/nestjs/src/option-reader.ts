import { OptionReader as ClientOptionReader, internalsOf } from "@pulsewire/client/internal";
import { isRecord, isString, MAX_TIMER_MS, type OptionProblem } from "@pulsewire/protocol/internal";
import { unknownTransportOption } from "./migration/options.ts";
import { DEFAULT_NAMESPACE } from "./wire/topic-of-pattern.ts";

/** Validates options at runtime, because Nest leaves a custom client's options and a handler's extras untyped. */
export class OptionReader extends ClientOptionReader {
  protected override unknown(name: string, known: ReadonlySet<string>): OptionProblem {
    const isServerOrProxy = known.has("client") && known.has("namespace");
    return isServerOrProxy ? unknownTransportOption(name, known) : super.unknown(name, known);
  }

  /** Reads a count or duration that fits a timer. */
  int32(name: string, fallback: number, min: number = 1): number {
    return this.integer(name, { default: fallback, min, max: MAX_TIMER_MS });
  }

  /** @throws NotSupportedError for a client of another version */
  client(): void {
    internalsOf(this.required("client", {}, isRecord, "client options or a PulsarClient"));
  }

  namespace(): string {
    const isNamespace = (value: unknown): value is string => isString(value) && /^[^/]+\/[^/]+$/u.test(value);
    return this.value("namespace", DEFAULT_NAMESPACE, isNamespace, "tenant/namespace");
  }

  /** These options of Nest's built-in transports do not apply, because payloads have no envelope. */
  rejectSerializers(): void {
    for (const name of ["serializer", "deserializer"].filter((name) => this.has(name))) {
      this.skip(name);
      this.reject(name, "omitted (use a schema instead)");
    }
  }
}
