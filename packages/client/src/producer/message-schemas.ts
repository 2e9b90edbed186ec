import { type SchemaInfo, schemaInfoToWire } from "@pulsewire/protocol";
import type { ClientContext } from "../core/client-context.ts";
import { withConflictingVersion } from "../schema/conflicting-version.ts";
import { registerSchema } from "../schema/register-schema.ts";
import type { PayloadCheck } from "../schema/schema-adapter.ts";
import { retry } from "../session/retry.ts";
import type { Session } from "../session/session.ts";

/** The version of a message that has no schema. */
export const NO_VERSION: Uint8Array = new Uint8Array();

/**
 * Caches the versions of per-message schemas. Each is registered on its first use on a connection. Each cluster numbers
 * a topic's schemas itself, so the versions are looked up again after every reconnect.
 */
export class MessageSchemas {
  readonly #topic: string;
  readonly #context: ClientContext;
  readonly #session: Session;
  readonly #closing: AbortController = new AbortController();
  #versions: WeakMap<SchemaInfo, Uint8Array | Promise<Uint8Array>> = new WeakMap();
  readonly #checks: WeakMap<SchemaInfo, PayloadCheck | undefined> = new WeakMap();

  constructor(topic: string, context: ClientContext, session: Session) {
    this.#topic = topic;
    this.#context = context;
    this.#session = session;
  }

  /** Returns the cached version, or a promise that may reject with IncompatibleSchemaError or a request error. */
  versionOf(info: SchemaInfo): Uint8Array | Promise<Uint8Array> {
    const known = this.#versions.get(info);
    if (known !== undefined) return known;
    const versions = this.#versions;
    const registered = this.#register(info);
    versions.set(info, registered);
    registered.then(
      (version) => versions.set(info, version),
      () => versions.delete(info),
    );
    return registered;
  }

  /** Returns the check for a schema's messages, once its version is known. */
  checkOf(info: SchemaInfo): PayloadCheck | undefined {
    return this.#checks.get(info);
  }

  /** Call on disconnect: the next broker may be in another cluster, with different version numbers. */
  forget(): void {
    this.#versions = new WeakMap();
  }

  /** Ends the retries, whose timers keep the process alive. */
  close(reason: unknown): void {
    this.#closing.abort(reason);
  }

  #register(info: SchemaInfo): Promise<Uint8Array> {
    const topic = this.#topic;
    const timeoutMs = this.#context.operationTimeoutMs;
    const versions = this.#versions;
    const request = async (): Promise<Uint8Array> => {
      const connection = await this.#session.whenReady({ timeoutMs });
      // After a reconnect, the held message has already started a new registration.
      if (versions !== this.#versions) return this.versionOf(info);
      const { schemaVersion } = await registerSchema(info, { ...this.#context, topic }, (own, check) => {
        this.#checks.set(info, check);
        return connection.request("GET_OR_CREATE_SCHEMA", { topic, schema: schemaInfoToWire(own) }, { topic });
      });
      return schemaVersion === undefined ? NO_VERSION : Uint8Array.from(schemaVersion);
    };
    return retry(request, { ...this.#context, timeoutMs, signal: this.#closing.signal }).catch(
      async (error: unknown) => {
        throw await withConflictingVersion(error, this.#context.lookup);
      },
    );
  }
}
