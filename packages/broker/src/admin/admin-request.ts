import { decodeText, parseDefinitionJson } from "@pulsewire/protocol/internal";
import type { JsonValue } from "../storage/storage.ts";
import { httpError } from "./http-errors.ts";
import type { HttpRequest } from "./http-exchange.ts";
import { JsonInput } from "./json-input.ts";

/** A request matched to a route. Tracks which of its settings the route uses. */
export class AdminRequest {
  readonly http: HttpRequest;
  /** The caller's role, or undefined if authentication is disabled. */
  readonly role: string | undefined;
  readonly #params: ReadonlyMap<string, string>;
  readonly #query: URLSearchParams;
  // These concern redirects and other clusters, or are obsolete.
  readonly #usedQuery = new Set(["authoritative", "createLocalTopicOnly", "updateLocalTopicOnly", "deleteSchema"]);
  #body: JsonInput | undefined;

  constructor(http: HttpRequest, role: string | undefined, params: ReadonlyMap<string, string>, query: string) {
    this.http = http;
    this.role = role;
    this.#params = params;
    this.#query = new URLSearchParams(query);
  }

  /** @throws ServerFailure 400 if the body is neither empty nor JSON */
  get body(): JsonInput {
    this.#body ??= new JsonInput(parseBody(this.http.body));
    return this.#body;
  }

  /** Returns a decoded path parameter declared in the route's pattern. */
  param(name: string): string {
    return this.#params.get(name) ?? "";
  }

  /** @throws ServerFailure 404 if the parameter is not an integer, because such a path matches no route */
  integerParam(name: string): number {
    if (!/^-?\d{1,19}$/.test(this.param(name))) throw httpError(404, "HTTP 404 Not Found");
    return Number(this.param(name));
  }

  /** Returns a query parameter, or undefined if it is missing or empty. */
  query(name: string): string | undefined {
    this.#usedQuery.add(name);
    return this.#query.get(name) || undefined;
  }

  /** Reads a boolean query parameter. Python sends `True`. */
  flag(name: string, defaultValue = false): boolean {
    return (this.query(name)?.toLowerCase() ?? String(defaultValue)) === "true";
  }

  /** Returns the body fields and query parameters that the route did not use. */
  ignoredSettings(): string[] {
    const query = [...this.#query].filter(
      ([name, value]) => !this.#usedQuery.has(name) && !/^(false|0|)$/i.test(value),
    );
    return [...(this.#body?.ignored() ?? []), ...query.map(([name]) => `?${name}`)];
  }
}

function parseBody(body: Uint8Array): JsonValue | undefined {
  try {
    const text = decodeText(body, "it");
    return text.trim() === "" ? undefined : (parseDefinitionJson(text) as JsonValue);
  } catch (error) {
    const problem = error instanceof RangeError ? "exceeds a limit" : "is not JSON";
    throw httpError(400, `The body ${problem}: ${(error as Error).message}`);
  }
}
