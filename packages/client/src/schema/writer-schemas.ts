import type { MessageMetadata, SchemaDecoder, SchemaInfo } from "@pulsewire/protocol";
import { asBuffer, Backoff } from "@pulsewire/protocol/internal";
import type { ClientContext } from "../core/client-context.ts";
import { PulsarError, SchemaSerializationError } from "../errors.ts";
import { reportIfRefused } from "../faults/background-faults.ts";
import { retry } from "../session/retry.ts";
import { isFinal } from "../session/retry-policy.ts";
import { sleep } from "../util/sleep.ts";
import { loadFailureOf } from "./load-library.ts";
import { waitForSchema } from "./prepare-schema.ts";
import type { Schema } from "./schema.ts";
import { SchemaPropertyCache } from "./schema-property.ts";

// A producer can put arbitrary bytes in a message's schema version. Real versions are eight bytes long.
const MAX_VERSIONS = 1000;
const MAX_VERSION_BYTES = 256;
const MAX_DELAY_MS = 5000;

interface Loaded<T> {
  readonly info: SchemaInfo;
  readonly decoder: SchemaDecoder<T>;
}

type State<T> =
  | { readonly kind: "loading"; readonly promise: Promise<void> }
  | ({ readonly kind: "ready" } & Loaded<T>)
  | { readonly kind: "failed"; readonly error: unknown; readonly isFinal: boolean };

export interface WriterSchemasOptions<T>
  extends Pick<ClientContext, "lookup" | "backoff" | "clock" | "random" | "operationTimeoutMs" | "logger"> {
  readonly schema: Schema<T>;
  readonly topic: string;
  /** Aborted when the consumer closes or fails. */
  readonly signal: AbortSignal;
  /** Called if a schema needs a library that is not installed. */
  readonly onMissingLibrary: (error: PulsarError) => void;
}

/** Returns undefined if the schema does not use writer schemas. */
export function createWriterSchemas<T>(options: WriterSchemasOptions<T>): WriterSchemas<T> | undefined {
  return options.schema.forWriter === undefined ? undefined : new WriterSchemas(options);
}

/**
 * Loads and caches a decoder per schema version. Delivery on the topic pauses while one loads, which includes any
 * passing failure. After another failure, messages are still delivered, but reading `value` throws.
 */
export class WriterSchemas<T> {
  readonly #options: WriterSchemasOptions<T>;
  readonly #versions: Map<string, WriterSchema<T>> = new Map();
  readonly #carried: SchemaPropertyCache<WriterSchema<T>> = new SchemaPropertyCache(
    (info) => new WriterSchema(() => this.#decoderFor(info)),
  );
  #generation = 0;

  constructor(options: WriterSchemasOptions<T>) {
    this.#options = options;
  }

  /** Like {@link of}, but also finds the schema that a retry or dead letter carries in a property. */
  ofEntry(metadata: MessageMetadata): WriterSchema<T> | undefined {
    const carried = this.#carried.of(this.#options.topic, metadata);
    void carried?.refresh();
    return carried ?? this.of(metadata.schemaVersion);
  }

  /** Returns the writer schema for a message's version, or undefined to use the consumer's own schema. */
  of(version: Uint8Array | undefined): WriterSchema<T> | undefined {
    // The topic's latest schema says nothing about such a message: its producer may have had none.
    if (version === undefined || version.length === 0) return undefined;
    if (version.length > MAX_VERSION_BYTES) return this.of(version.subarray(0, MAX_VERSION_BYTES));
    const key = asBuffer(version).toString("latin1");
    let known = this.#versions.get(key);
    if (known === undefined) {
      // Copied because a view would keep the whole entry in memory.
      const own = Uint8Array.from(version);
      known = new WriterSchema(() => this.#load(own));
      if (this.#versions.size >= MAX_VERSIONS) this.#versions.clear();
      this.#versions.set(key, known);
    }
    void known.refresh();
    return known;
  }

  /** Clears the cache. The next broker may belong to another cluster, with different version numbers. */
  forget(): void {
    this.#versions.clear();
    this.#generation++;
  }

  async #decoderFor(writer: SchemaInfo): Promise<Loaded<T>> {
    const { schema, signal, onMissingLibrary } = this.#options;
    try {
      const decoder = await this.#outlast(
        (error) => loadFailureOf(error) === "passing",
        () => waitForSchema(schema.forWriter?.(writer), this.#options, signal),
      );
      return { info: writer, decoder: decoder ?? schema };
    } catch (error) {
      if (loadFailureOf(error) === "lasting") onMissingLibrary(error as PulsarError);
      throw error;
    }
  }

  /** Repeats an attempt for as long as its failure says nothing about the schema. A message would look invalid. */
  async #outlast<R>(isPassing: (error: unknown) => boolean, attempt: () => Promise<R>): Promise<R> {
    const { topic, backoff, random, clock, signal, logger } = this.#options;
    const delays = new Backoff(backoff, random);
    for (let isFirst = true; ; isFirst = false) {
      try {
        return await attempt();
      } catch (error) {
        if (signal.aborted || !isPassing(error)) throw error;
        if (isFirst) logger.warn("delivery waits until the writer schema can be loaded", { topic, error });
      }
      await sleep(delays.next(MAX_DELAY_MS), clock, signal);
    }
  }

  async #load(version: Uint8Array): Promise<Loaded<T>> {
    const { topic, lookup, operationTimeoutMs: timeoutMs, logger } = this.#options;
    const generation = this.#generation;
    try {
      const found = await this.#outlast(
        // After a reconnect, the redelivered message starts its own lookup.
        (error) => isUnanswered(error) && generation === this.#generation,
        () => retry(() => lookup.schema(topic, version), { ...this.#options, timeoutMs }),
      );
      if (found !== undefined) return await this.#decoderFor(found.info);
    } catch (error) {
      const fields = { topic, version: versionText(version), error };
      // A consumer that closes abandons the lookup, which is no fault.
      if (!this.#options.signal.aborted) reportIfRefused(logger, "failed to load the writer schema", topic, fields);
      throw error;
    }
    const message = `the broker no longer has version ${versionText(version)} of the topic's schema`;
    throw new SchemaSerializationError(message, { topic });
  }
}

/** The decoder for one version of a topic's schema. */
export class WriterSchema<T> {
  readonly #load: () => Promise<Loaded<T>>;
  #state: State<T>;
  #refreshing: Promise<void> | undefined;

  constructor(load: () => Promise<Loaded<T>>) {
    this.#load = load;
    this.#state = { kind: "loading", promise: this.#run() };
  }

  /** Resolves when loading succeeds or fails, and is undefined afterwards. Never rejects. */
  get loading(): Promise<void> | undefined {
    return this.#state.kind === "loading" ? this.#state.promise : undefined;
  }

  /** Undefined unless loading has succeeded. */
  get info(): SchemaInfo | undefined {
    return this.#state.kind === "ready" ? this.#state.info : undefined;
  }

  /** @throws the load error, if loading failed */
  get decoder(): SchemaDecoder<T> {
    const state = this.#state;
    if (state.kind === "ready") return state.decoder;
    throw state.kind === "failed" ? state.error : new Error("the schema is still being looked up");
  }

  /** Whether loading has failed, but may succeed later. */
  get isUnavailable(): boolean {
    return this.#state.kind === "failed" && !this.#state.isFinal;
  }

  /** Loads an unavailable schema again, without blocking delivery. Never rejects. */
  refresh(): Promise<void> | undefined {
    if (!this.isUnavailable) return undefined;
    this.#refreshing ??= this.#run().then(() => {
      this.#refreshing = undefined;
    });
    return this.#refreshing;
  }

  /** Never rejects. */
  async #run(): Promise<void> {
    try {
      this.#state = { kind: "ready", ...(await this.#load()) };
    } catch (error) {
      this.#state = { kind: "failed", error, isFinal: isFinal(error, false) };
    }
  }
}

/** Whether no broker has looked for the schema. Any other error may mean that it is lost for good. */
function isUnanswered(error: unknown): boolean {
  if (!PulsarError.isPulsarError(error)) return false;
  // A timeout carries the error of its last attempt.
  if (error.code === "TIMEOUT") return !PulsarError.isPulsarError(error.cause) || isUnanswered(error.cause);
  return ["CONNECT", "NOT_CONNECTED", "SERVICE_NOT_READY", "TOO_MANY_REQUESTS"].includes(error.code);
}

export function versionText(version: Uint8Array): string {
  return BigInt(`0x0${Buffer.from(version).toString("hex")}`).toString();
}
