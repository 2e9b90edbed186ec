import type { SchemaInfo } from "@pulsewire/protocol";
import { TOPIC_WITHOUT_SCHEMA } from "../connection/refusals.ts";
import { hasCode } from "../util/has-code.ts";
import { hasValidator } from "./is-schema.ts";
import { requestAfterRejection } from "./request-after-rejection.ts";
import type { Schema } from "./schema.ts";

type Subscribe<R> = (info: SchemaInfo | undefined) => Promise<R>;

/** Spreading a schema keeps it, and all copies of the package share it. */
const ACCEPTS_ANY = Symbol.for("pulsewire.acceptsAnySchema");

/**
 * Marks a schema that registers nothing, and whose consumers can read a topic that gets a schema later. Such a consumer
 * declares `AUTO_CONSUME`, as does a page that reads a definition in `allowTopics`.
 */
export function acceptingAnySchema<S extends object>(schema: S): S {
  return { ...schema, [ACCEPTS_ANY]: true };
}

export function acceptsAnySchema(schema: object): boolean {
  return ACCEPTS_ANY in schema;
}

/**
 * A broker refuses a consumer's schema on a topic that is in use without one, as it is once a page has connected. A
 * validator checks every value itself, so its consumer then declares nothing.
 */
export class UntypedTopicFallback {
  /** Kept for reconnects. A reloaded topic may be idle, so it would adopt the schema and refuse its other consumers. */
  #isUntyped = false;

  wrap<T, R>(schema: Schema<T>, subscribe: Subscribe<R>): Subscribe<R> {
    if (!hasValidator(schema)) return subscribe;
    if (this.#isUntyped) return () => subscribe(undefined);
    return (info) =>
      subscribe(info).catch((error: unknown) => {
        if (!hasCode(error, "INCOMPATIBLE_SCHEMA") || !TOPIC_WITHOUT_SCHEMA.test(String(error))) throw error;
        this.#isUntyped = true;
        return requestAfterRejection(() => subscribe(undefined));
      });
  }
}
