import {
  type Authentication,
  BasicAuthentication,
  type ClientSettings,
  PulsarClient,
  TokenAuthentication,
} from "@pulsewire/client";
import type { Credentials } from "./credentials.ts";
import type { ClientFactory } from "./gateway-client.ts";
import { PASSES_CREDENTIALS } from "./own-credentials.ts";

/** Options for the clients created by {@link passCredentials}. */
export type PassCredentialsOptions = ClientSettings & {
  /** The Pulsar service URL, as for `PulsarClient`. */
  readonly serviceUrl: string;
};

/**
 * Returns a factory that forwards each session's `Bearer` or `Basic` credentials to the broker. Anonymous sessions use
 * `options.authentication`, if set, and may then do only what `allowTopics` allows.
 *
 * A session closes when the broker rejects its credentials (an expired token, for example), because only the WebSocket
 * client can refresh them.
 *
 * @throws InvalidConfigurationError listing every invalid option
 */
export function passCredentials(options: PassCredentialsOptions): ClientFactory {
  // Validates the options up front, without connecting.
  void new PulsarClient(options).close();
  const create: ClientFactory = (credentials, { onRefused }) => {
    // Malformed credentials must not fall back to the gateway's own.
    const isAnonymous = credentials.authorization === undefined;
    const authentication = isAnonymous ? options.authentication : toAuthentication(credentials, onRefused);
    return new PulsarClient({ ...options, authentication });
  };
  return Object.assign(create, { [PASSES_CREDENTIALS]: { hasOwnCredentials: options.authentication !== undefined } });
}

function toAuthentication({ authorization = "" }: Credentials, onRefused: () => void): Authentication | undefined {
  const [, scheme, credential = ""] = /^(Bearer|Basic) +(\S+)$/.exec(authorization) ?? [];
  if (scheme === "Bearer") return Object.assign(new TokenAuthentication(credential), { onRefused });
  if (scheme !== "Basic") return undefined;
  const [, userId = "", password = ""] = /^([^:]*):(.*)$/s.exec(Buffer.from(credential, "base64").toString()) ?? [];
  return Object.assign(new BasicAuthentication({ userId, password }), { onRefused });
}
