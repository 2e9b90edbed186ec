import { IncompatibleSchemaError, type SchemaInfo } from "@pulsewire/client";
import { registerSchema } from "@pulsewire/client/internal";
import { schemaVersionFromBytes, schemaVersionToBytes } from "@pulsewire/protocol";
import type { Logger } from "@pulsewire/protocol/internal";
import { PulsarAdminError } from "./errors.ts";

interface Registry {
  /** The method and path of `upload`, for an error. */
  readonly request: string;
  /** The form to upload first. */
  readonly preferred: SchemaInfo | undefined;
  readonly logger: Logger;
  upload(info: SchemaInfo): Promise<unknown>;
  get(version: bigint | undefined): Promise<{ readonly version: bigint; readonly schemaInfo: SchemaInfo }>;
}

/** Registers a schema as a producer would, so that an administrator can make the same changes to a validator. */
export async function uploadSchema(topic: string, info: SchemaInfo, registry: Registry): Promise<void> {
  let lookupError: unknown;
  const schema = async (_: string, wanted?: Uint8Array) => {
    try {
      const { version, schemaInfo } = await registry.get(wanted && schemaVersionFromBytes(wanted));
      return { info: schemaInfo, version: schemaVersionToBytes(version) };
    } catch (error) {
      if (!PulsarAdminError.isPulsarAdminError(error) || error.status !== 404) lookupError = error;
      return undefined;
    }
  };
  const upload = (form: SchemaInfo): Promise<unknown> =>
    lookupError !== undefined
      ? Promise.reject(lookupError)
      : registry.upload(form).catch((cause: unknown) => {
          if (!PulsarAdminError.isPulsarAdminError(cause) || cause.code !== "CONFLICT") throw cause;
          throw new IncompatibleSchemaError(cause.reason, { serverMessage: cause.reason, cause });
        });
  try {
    const { preferred, logger } = registry;
    await registerSchema(info, { topic, lookup: { schema }, preferred, logger }, upload);
  } catch (error) {
    if (!(error instanceof IncompatibleSchemaError)) throw error;
    throw lookupError ?? error.cause ?? new PulsarAdminError(registry.request, 409, error.message);
  }
}
