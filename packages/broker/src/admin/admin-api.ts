import type { BrokerCore } from "../core/broker-core.ts";
import { warnIgnored } from "../util/warn-ignored.ts";
import { checkAccess } from "./access.ts";
import { AdminRequest } from "./admin-request.ts";
import { adminRoutes } from "./admin-routes.ts";
import { reasonResponse, toResponse } from "./http-errors.ts";
import type { HttpRequest, HttpResponse } from "./http-exchange.ts";
import { Router } from "./router.ts";
import { decodeParams } from "./topic-target.ts";

/** Maximum length of the path and query string. */
const MAX_TARGET_LENGTH = 8192;
const MAX_HEADER_LENGTH = 500;

/**
 * Handles admin REST, lookup and metrics requests.
 *
 * Unset `adminRoles`, topic properties and `inactiveTopicDeleteMode` read as their defaults, whereas Pulsar omits them.
 * Some requests that Pulsar rejects succeed: a body without a JSON content type, an empty body to unset a namespace
 * policy, reading the permissions of a missing topic, and deleting a topic's `schemaValidationEnforced`. A partition's
 * policies read as its topic's.
 *
 * Statistics have Pulsar's fields. Rates use short windows, and some fields that clients rarely need are always 0.
 */
export class AdminApi {
  readonly #core: BrokerCore;
  readonly #router: Router;

  constructor(core: BrokerCore) {
    this.#core = core;
    this.#router = new Router(adminRoutes(core));
  }

  /** Never rejects. */
  handle(request: HttpRequest): Promise<HttpResponse> {
    return this.#route(request).catch((error: unknown) => toResponse(error, this.#core.logger, request.target));
  }

  async #route(request: HttpRequest): Promise<HttpResponse> {
    const [path, queryText] = splitTarget(request.target);
    if (request.target.length > MAX_TARGET_LENGTH) return reasonResponse(414, "HTTP 414 URI Too Long");
    const segments = readSegments(path);
    if (segments === undefined) return reasonResponse(400, "HTTP 400 Bad Request");
    const match = this.#router.match(request.method, segments);
    if (match.kind === "no-such-path") return reasonResponse(404, "HTTP 404 Not Found");
    if (match.kind === "wrong-method") {
      const allow = match.allowed.join(",");
      return {
        ...reasonResponse(405, "HTTP 405 Method Not Allowed"),
        headers: { allow, "content-type": "application/json" },
      };
    }
    const { route, params } = match;
    const role = route.access === "public" ? undefined : await roleOf(this.#core, request);
    const adminRequest = new AdminRequest(request, role, decodeParams(this.#core, route.pattern, params), queryText);
    checkAccess(this.#core, route.access, adminRequest);
    const response = await route.handle(adminRequest);
    if (route.method !== "GET") await this.#core.storage.metadata.flush();
    const ignored = route.method === "GET" ? [] : adminRequest.ignoredSettings();
    if (ignored.length === 0) return response;
    warnIgnored(this.#core.logger, `${route.method} ${route.pattern.replace(/:domain\((.*?)\)/, "$1")}`, ignored);
    // The caller may not see the broker's log.
    const names = ignored
      .join(", ")
      .replaceAll(/[^ -~]/g, "?")
      .slice(0, MAX_HEADER_LENGTH);
    return { ...response, headers: { ...response.headers, "x-pulsewire-ignored": names } };
  }
}

async function roleOf({ authentication }: BrokerCore, request: HttpRequest): Promise<string | undefined> {
  if (!authentication.isEnabled) return undefined;
  return (await authentication.authenticateHttp(request.authorization, request.peer)).role;
}

function splitTarget(target: string): [string, string] {
  const at = target.indexOf("?");
  return at < 0 ? [target, ""] : [target.slice(0, at), target.slice(at + 1)];
}

/** Returns undefined if the path cannot be decoded. */
function readSegments(path: string): string[] | undefined {
  if (!path.startsWith("/")) return undefined;
  // Like Pulsar, ignore repeated and trailing slashes.
  const segments = path.split("/").filter((segment) => segment !== "");
  try {
    for (const segment of segments) decodeURIComponent(segment);
  } catch {
    return undefined;
  }
  return segments;
}
