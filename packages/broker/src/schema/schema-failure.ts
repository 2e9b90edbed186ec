import { ServerError } from "@pulsewire/protocol";
import { ServerFailure } from "../server-failure.ts";

/** The admin API reports an incompatible schema as 409. */
export function incompatible(message: string): ServerFailure {
  return new ServerFailure(ServerError.IncompatibleSchema, message, 409);
}

/** The binary protocol reports an invalid schema as IncompatibleSchema. The admin API reports it as 422. */
export function invalidSchemaData(message: string): ServerFailure {
  return new ServerFailure(ServerError.IncompatibleSchema, message, 422);
}
