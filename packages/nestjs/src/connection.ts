import { type ClientOptions, PulsarClient } from "@pulsewire/client";
import { withNestLogger } from "./logger.ts";
import { OptionReader } from "./option-reader.ts";

/** An existing client that you close yourself, or options for one that this package creates and closes. */
export type PulsarConnection = ClientOptions | PulsarClient;

/** The caller must close the client if `isOwned` is true. */
export interface OpenConnection {
  readonly client: PulsarClient;
  readonly isOwned: boolean;
}

/** Creates a client unless given one. @throws InvalidConfigurationError */
export function openConnection(connection: PulsarConnection): OpenConnection {
  // A factory's result cannot be validated any earlier.
  const read = new OptionReader("Pulsar connection", { client: connection });
  read.client();
  read.finish();
  // Duck-typed because the client may come from another copy of the package.
  if ("subscribe" in connection) return { client: connection, isOwned: false };
  return { client: new PulsarClient(withNestLogger(connection)), isOwned: true };
}

/** Marks the options of the server and the proxy that `PulsarModule` provides. */
export const FROM_MODULE: unique symbol = Symbol.for("pulsewire.nestjs.fromModule");

export function isFromModule(options: object & { readonly [FROM_MODULE]?: true }): boolean {
  return options[FROM_MODULE] === true;
}
