import { type ClientOptions, InvalidConfigurationError, type OptionProblem, PulsarClient } from "@pulsewire/client";
import { isRecord } from "@pulsewire/protocol/internal";
import { checkInto } from "./option-checks.ts";

/** An existing client that you close yourself, or options for one that this package creates and closes. */
export type PulsarConnection = ClientOptions | PulsarClient;

/** The caller must close the client if `isOwned` is true. */
export interface OpenConnection {
  readonly client: PulsarClient;
  readonly isOwned: boolean;
}

/** Creates a client unless given one. @throws InvalidConfigurationError */
export function openConnection(connection: PulsarConnection): OpenConnection {
  const problems: OptionProblem[] = [];
  // A factory's result cannot be validated any earlier.
  checkInto(problems)(isRecord(connection), "client", connection, "client options or a PulsarClient");
  if (problems.length > 0) throw new InvalidConfigurationError("Pulsar connection", problems);
  // Duck-typed because the client may come from another copy of the package.
  if ("subscribe" in connection) return { client: connection, isOwned: false };
  return { client: new PulsarClient(connection), isOwned: true };
}
