import { decodeText, isRecord, parseJson, reasonOf } from "@pulsewire/protocol/internal";
import { nameOf, readSecretFile } from "../../../util/secret-file.ts";

export interface ClientCredentials {
  readonly clientId: string;
  /** Undefined if a certificate authenticates the client. */
  readonly clientSecret: string | undefined;
  readonly issuerUrl?: string | undefined;
}

/**
 * Reads a key file in the Java client's format: JSON with `client_id`, `client_secret` and optionally `issuer_url`.
 *
 * @param source a path, a `file:` or `data:` URL, or the content itself, which may be in base64
 */
export async function readKeyFile(source: string | URL): Promise<ClientCredentials> {
  let where = "privateKey";
  try {
    const inline = [Buffer.from(String(source)), Buffer.from(String(source), "base64")].find(startsAsObject);
    const bytes = inline ?? (await readSecretFile(source));
    if (inline === undefined) where += ` (${nameOf(source)})`;
    const keys = parseJson(decodeText(bytes, "the key file"));
    if (!isRecord(keys)) throw new TypeError("the key file must contain a JSON object");
    const [clientId, clientSecret, issuerUrl] = [keys["client_id"], keys["client_secret"], keys["issuer_url"]].map(
      textOf,
    );
    if (clientId !== undefined && clientSecret !== undefined) return { clientId, clientSecret, issuerUrl };
    throw new TypeError("the key file must have client_id and client_secret");
  } catch (error) {
    throw new TypeError(`${where}: ${reasonOf(error)}`);
  }
}

function startsAsObject(bytes: Buffer): boolean {
  return /^\s*\{\s*["']/.test(bytes.toString());
}

/** Like the Java and C++ clients, accepts a JSON number where a string is expected. */
export function textOf(value: unknown): string | undefined {
  return typeof value === "string" || typeof value === "number" || typeof value === "bigint"
    ? String(value)
    : undefined;
}
