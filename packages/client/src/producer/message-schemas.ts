import { type SchemaInfo, schemaInfoToWire } from "@pulsewire/protocol";
import type { ClientContext } from "../core/client-context.ts";
import { retry } from "../session/retry.ts";
import type { Session } from "../session/session.ts";

export interface MessageSchemasOptions
  extends Pick<ClientContext, "backoff" | "clock" | "random" | "operationTimeoutMs"> {
  readonly topic: string;
  readonly session: () => Pick<Session, "whenReady">;
}

/** The version of a message that has no schema. */
export const NO_VERSION: Uint8Array = new Uint8Array();

/** Caches the versions of per-message schemas. Each is registered on its first use on a connection. */
export class MessageSchemas {
  readonly #options: MessageSchemasOptions;
  #versions: Map<SchemaInfo, Uint8Array | Promise<Uint8Array>> = new Map();

  constructor(options: MessageSchemasOptions) {
    this.#options = options;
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

  /** Call on disconnect: the next broker may be in another cluster, with different version numbers. */
  forget(): void {
    this.#versions = new Map();
  }

  #register(info: SchemaInfo): Promise<Uint8Array> {
    const { topic, session, operationTimeoutMs: timeoutMs } = this.#options;
    const schema = schemaInfoToWire(info);
    const request = async (): Promise<Uint8Array> => {
      const connection = await session().whenReady({ timeoutMs });
      const { schemaVersion } = await connection.request("GET_OR_CREATE_SCHEMA", { topic, schema }, { topic });
      return schemaVersion === undefined ? NO_VERSION : Uint8Array.from(schemaVersion);
    };
    return retry(request, { ...this.#options, timeoutMs });
  }
}
