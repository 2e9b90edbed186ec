import { randomBytes } from "node:crypto";
import { join } from "node:path";
import type { BrokerSecurity } from "../broker-config/broker-settings.ts";
import type { StartOptions, TlsOptions } from "../standalone/standalone-options.ts";
import { createTlsFiles } from "../tls/tls-files.ts";
import type { SavedState } from "./saved-state.ts";

/** Creates the requested certificates and token secret, or reuses saved ones. */
export async function createSecurity(
  options: StartOptions,
  folder: string,
  saved: SavedState | undefined,
): Promise<BrokerSecurity> {
  const tls: TlsOptions | undefined = options.tls === true ? {} : options.tls === false ? undefined : options.tls;
  const authenticateByCertificate = tls?.authenticate ?? false;
  const { auth, authorization, users } = options;
  const withTokens = auth === true || authorization === true || authenticateByCertificate || users !== undefined;
  const secret = saved?.tokenSecret === undefined ? randomBytes(32) : Buffer.from(saved.tokenSecret, "base64");
  return {
    tls: tls === undefined ? undefined : (saved?.tls ?? (await createTlsFiles(join(folder, "tls"), tls))),
    requireClientCertificate: tls?.requireClientCertificate ?? false,
    authenticateByCertificate,
    tokenSecret: withTokens ? secret : undefined,
    users,
    authorization: authorization ?? false,
  };
}
