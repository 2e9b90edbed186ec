import { readSecretFile } from "../../../util/secret-file.ts";

export interface ClientCredentials {
  readonly clientId: string;
  readonly clientSecret: string;
  readonly issuerUrl?: string | undefined;
}

/**
 * Reads a key file in the Java client's format: JSON with `client_id`, `client_secret` and optionally `issuer_url`.
 *
 * @param source a path, a `file:` URL or `data:application/json;base64,...`
 */
export async function readKeyFile(source: string | URL): Promise<ClientCredentials> {
  const keys = parse(await contentOf(source));
  const { client_id: clientId, client_secret: clientSecret, issuer_url: issuerUrl } = keys;
  if (typeof clientId !== "string" || typeof clientSecret !== "string") {
    throw new TypeError("the key file must have client_id and client_secret");
  }
  return { clientId, clientSecret, issuerUrl: typeof issuerUrl === "string" ? issuerUrl : undefined };
}

async function contentOf(source: string | URL): Promise<string> {
  const text = String(source);
  const data = /^data:application\/json(;charset=utf-8)?(;base64)?,(.*)$/is.exec(text);
  if (data !== null) {
    const [, , isBase64, content = ""] = data;
    return isBase64 === undefined ? decodeURIComponent(content) : Buffer.from(content, "base64").toString("utf8");
  }
  return (await readSecretFile(/^file:/i.test(text) ? new URL(text) : source)).toString("utf8");
}

function parse(content: string): Readonly<Record<string, unknown>> {
  try {
    const keys: unknown = JSON.parse(content);
    if (typeof keys === "object" && keys !== null) return keys as Readonly<Record<string, unknown>>;
  } catch {
    // The parser's error would quote part of the secret.
  }
  throw new TypeError("the key file must contain a JSON object");
}
