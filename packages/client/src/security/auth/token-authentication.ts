import { OptionReader } from "../../core/option-reader.ts";
import { readSecretFile } from "../../util/secret-file.ts";
import type { Authentication, AuthenticationRequest } from "./authentication.ts";

/**
 * A token, a file that contains it, or a function that returns it. Files and functions are evaluated for every
 * connection, refresh and HTTP request.
 */
export type TokenSource =
  | string
  | { readonly file: string | URL }
  | ((request: AuthenticationRequest) => string | Promise<string>);

/**
 * Authenticates with a token such as a JWT. Surrounding whitespace is trimmed.
 *
 * With a file or function, an expired token is refreshed at the broker's request without reconnecting.
 */
export class TokenAuthentication implements Authentication {
  readonly methodName = "token";
  readonly #source: TokenSource;

  /** @throws InvalidConfigurationError for an invalid source, such as an unset environment variable */
  constructor(token: TokenSource) {
    const reader = new OptionReader("TokenAuthentication", { token });
    this.#source = reader.required("token", "", isTokenSource, "a string, a function or { file }");
    reader.finish();
  }

  async getAuthData(request: AuthenticationRequest): Promise<Uint8Array> {
    return Buffer.from(await this.#token(request), "utf8");
  }

  async getHttpHeaders(request: AuthenticationRequest): Promise<Readonly<Record<string, string>>> {
    return { Authorization: `Bearer ${await this.#token(request)}` };
  }

  async #token(request: AuthenticationRequest): Promise<string> {
    const text: unknown = await currentToken(this.#source, request);
    // Never print the value: it may be a real token with a stray line break.
    if (typeof text !== "string" || !/^\s*\S+\s*$/.test(text)) {
      throw new TypeError("token must be a non-empty string without whitespace");
    }
    return text.trim();
  }
}

async function currentToken(source: TokenSource, request: AuthenticationRequest): Promise<string> {
  if (typeof source === "function") return await source(request);
  return typeof source === "string" ? source : (await readSecretFile(source.file)).toString("utf8");
}

function isTokenSource(value: unknown): value is TokenSource {
  if (typeof value !== "object" || value === null) return typeof value === "string" || typeof value === "function";
  return "file" in value && (typeof value.file === "string" || value.file instanceof URL);
}
