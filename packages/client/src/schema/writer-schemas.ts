import type { SchemaDecoder } from "@pulsewire/protocol";
import type { ClientContext } from "../client-context.ts";
import { SchemaSerializationError } from "../errors.ts";
import { retry } from "../session/retry.ts";
import { isFinal } from "../session/retry-policy.ts";
import type { Schema } from "./schema.ts";

// A producer can put any bytes into the schema version of each message. Real versions have eight.
const MAX_VERSIONS = 1000;
const MAX_VERSION_BYTES = 256;

/** What messages of one version of a topic's schema are read by. */
export interface WriterSchema<T> {
  /** Resolves when the decoder is there, or cannot be had; never rejects. Undefined from then on. */
  readonly loading: Promise<void> | undefined;
  /** @throws the reason why it cannot be had */
  readonly decoder: SchemaDecoder<T>;
}

type State<T> =
  | { readonly kind: "loading"; readonly promise: Promise<void> }
  | { readonly kind: "ready"; readonly decoder: SchemaDecoder<T> }
  | { readonly kind: "failed"; readonly error: unknown; readonly isFinal: boolean };

/** What the schemas of messages are looked up with. */
export interface WriterSchemasOptions<T>
  extends Pick<ClientContext, "lookup" | "backoff" | "clock" | "random" | "operationTimeoutMs" | "logger"> {
  readonly schema: Schema<T>;
  readonly topic: string;
  /** Aborted when the consumer ends. */
  readonly signal: AbortSignal;
}

/** The schemas that a topic's messages were written with; undefined for a schema that does not ask for them. */
export function createWriterSchemas<T>(options: WriterSchemasOptions<T>): WriterSchemas<T> | undefined {
  return options.schema.forWriter === undefined ? undefined : new WriterSchemas(options);
}

/**
 * Finds the decoder for each version of the schema that a consumer's messages were written with, once. While it is looked up
 * the messages of this topic wait; where it cannot be had, they are handed out all the same and their value throws.
 */
export class WriterSchemas<T> {
  readonly #options: WriterSchemasOptions<T>;
  readonly #versions: Map<string, Version<T>> = new Map();

  constructor(options: WriterSchemasOptions<T>) {
    this.#options = options;
  }

  /**
   * What a message is read by; undefined for the consumer's own schema, as where the producer did not name a version.
   *
   * @param version of the message's metadata
   */
  of(version: Uint8Array | undefined): WriterSchema<T> | undefined {
    const hasVersion = version !== undefined && version.length > 0;
    // Some clients never name it, and there is no own schema to fall back on.
    if (!hasVersion && this.#options.schema.info?.type !== "AUTO_CONSUME") return undefined;
    if (hasVersion && version.length > MAX_VERSION_BYTES) return this.of(version.subarray(0, MAX_VERSION_BYTES));
    const key = hasVersion ? Buffer.from(version).toString("latin1") : "";
    let known = this.#versions.get(key);
    if (known === undefined) {
      // The message's metadata would keep the whole entry in memory.
      const own = hasVersion ? Uint8Array.from(version) : undefined;
      known = new Version(() => this.#load(own));
      if (this.#versions.size >= MAX_VERSIONS) this.#versions.clear();
      this.#versions.set(key, known);
    }
    known.refresh();
    return known;
  }

  /** The next broker may be one of another cluster, which counts its versions by itself. */
  forget(): void {
    this.#versions.clear();
  }

  async #load(version: Uint8Array | undefined): Promise<SchemaDecoder<T>> {
    const { schema, topic, lookup, operationTimeoutMs: timeoutMs, logger } = this.#options;
    try {
      const found = await retry(() => lookup.schema(topic, version), { ...this.#options, timeoutMs });
      if (found !== undefined) return (await schema.forWriter?.(found.info)) ?? schema;
      if (version === undefined) return schema;
    } catch (error) {
      logger.warn("the schema of messages cannot be had", { topic, version: numberOf(version), error });
      throw error;
    }
    const message = `the broker does not have version ${numberOf(version)} of the topic's schema any more`;
    throw new SchemaSerializationError(message, { topic });
  }
}

class Version<T> implements WriterSchema<T> {
  readonly #load: () => Promise<SchemaDecoder<T>>;
  #state: State<T>;
  #isRefreshing = false;

  constructor(load: () => Promise<SchemaDecoder<T>>) {
    this.#load = load;
    this.#state = { kind: "loading", promise: this.#run() };
  }

  get loading(): Promise<void> | undefined {
    return this.#state.kind === "loading" ? this.#state.promise : undefined;
  }

  get decoder(): SchemaDecoder<T> {
    const state = this.#state;
    if (state.kind === "ready") return state.decoder;
    throw state.kind === "failed" ? state.error : new Error("the schema is still being looked up");
  }

  /** Tries again what may succeed by now. Messages do not wait for it: they have waited once. */
  refresh(): void {
    if (this.#state.kind !== "failed" || this.#state.isFinal || this.#isRefreshing) return;
    this.#isRefreshing = true;
    void this.#run().then(() => {
      this.#isRefreshing = false;
    });
  }

  /** Never rejects. */
  async #run(): Promise<void> {
    try {
      this.#state = { kind: "ready", decoder: await this.#load() };
    } catch (error) {
      this.#state = { kind: "failed", error, isFinal: isFinal(error, true) };
    }
  }
}

function numberOf(version: Uint8Array | undefined): string {
  return version === undefined ? "newest" : BigInt(`0x0${Buffer.from(version).toString("hex")}`).toString();
}
