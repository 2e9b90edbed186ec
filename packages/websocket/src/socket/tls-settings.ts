import { createPrivateKey, X509Certificate } from "node:crypto";
import { pemText, reasonOf } from "@pulsewire/protocol/internal";
import type { ClientOptions } from "ws";
import { InvalidConfigurationError } from "../errors.ts";
import type { TlsOptions } from "./socket.ts";

const CERTIFICATE = "a PEM certificate";

/** Converts the `tls` option for Node. @throws InvalidConfigurationError if no connection could succeed with it */
export function tlsSettings(tls: TlsOptions): ClientOptions {
  const { passphrase, servername, hostnameVerification = true, allowInsecureConnection = false } = tls;
  const ca = tls.ca === undefined ? undefined : [tls.ca].flat().map((pem) => toPem("ca", pem));
  const [cert, key] = (["cert", "key"] as const).map((name) => tls[name] && toPem(name, tls[name]));
  // Node skips a broken CA, and then blames the server's certificate.
  if (!allowInsecureConnection && ca?.some(isCertificate) === false) throw unusable("ca", CERTIFICATE);
  if (cert !== undefined && key !== undefined) {
    if (!isCertificate(cert)) throw unusable("cert", CERTIFICATE);
    if (!isKeyOf(cert, key, passphrase)) {
      throw unusable("key", "the PEM private key of tls.cert, with tls.passphrase if it is encrypted");
    }
  }
  const settings = {
    ca,
    cert,
    key,
    passphrase,
    servername,
    rejectUnauthorized: !allowInsecureConnection,
    checkServerIdentity: hostnameVerification ? undefined : () => undefined,
  };
  return Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined));
}

function toPem(name: string, value: string | Uint8Array): string {
  try {
    return pemText(value, "the value");
  } catch (error) {
    throw unusable(name, `the contents of a PEM file, not its path (${reasonOf(error)})`);
  }
}

function isCertificate(pem: string): boolean {
  try {
    return new X509Certificate(pem).serialNumber !== "";
  } catch {
    return false;
  }
}

function isKeyOf(cert: string, key: string, passphrase = ""): boolean {
  try {
    return new X509Certificate(cert).checkPrivateKey(createPrivateKey({ key, passphrase }));
  } catch {
    return false;
  }
}

function unusable(name: string, expected: string): InvalidConfigurationError {
  return new InvalidConfigurationError("client options", [
    { option: `tls.${name}`, given: "something else", expected },
  ]);
}
