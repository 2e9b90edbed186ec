// How a broker's web service redirects and reports errors. Shared by HTTP lookups and the admin client.
import { parseBoundedJson } from "@pulsewire/protocol/internal";
import { LookupError } from "../errors.ts";
import type { HttpResponse } from "../security/http-exchange.ts";

const REDIRECTS: ReadonlySet<number> = new Set([301, 302, 307, 308]);

/** Repeats a request at each location it is redirected to. Rejects with LookupError if a redirect is unusable. */
export async function followRedirects(
  first: URL,
  maxRedirects: number,
  send: (url: URL) => Promise<HttpResponse>,
  topic?: string,
): Promise<HttpResponse> {
  let url = first;
  for (let redirects = 0; redirects <= maxRedirects; redirects++) {
    const response = await send(url);
    if (!REDIRECTS.has(response.status)) return response;
    url = redirected(url, response, topic);
  }
  throw new LookupError(`the request exceeded ${maxRedirects} redirects`, { topic });
}

function redirected(from: URL, { location }: HttpResponse, topic: string | undefined): URL {
  let to: URL;
  try {
    to = new URL(location ?? "", from);
  } catch (cause) {
    throw new LookupError(`the broker redirected to an invalid URL: ${location}`, { topic, cause });
  }
  // A downgrade from HTTPS would expose the credentials.
  if (to.protocol === from.protocol || to.protocol === "https:") return to;
  throw new LookupError(`refusing an insecure redirect from ${from.origin} to ${to.origin}`, { topic });
}

/** Brokers return `{"reason": "..."}`, but a proxy may return anything. */
export function reasonIn(body: string): string {
  try {
    // Errors from Apache Pulsar's web server, such as an incompatible schema, have a message instead of a reason.
    const { message, reason = message } = parseBoundedJson(body) as Readonly<Record<string, unknown>>;
    if (typeof reason === "string") return reason;
  } catch {
    // Not JSON, so use the raw body.
  }
  return body.slice(0, 200);
}

/** Brokers also return 401 to authenticated clients that lack permission. Only the reason differs. */
export function isPermissionDenied(reason: string): boolean {
  return /^(?:Unauthorized to validate|Don't have permission|This operation requires)/.test(reason);
}
