// Keeps unsafe requests away from a namespace that does not exist, for lookups and the admin client.
//
// For these requests, Apache Pulsar finds the topic's owner before it checks the namespace. It then caches a missing
// namespace as one bundle, and assigns that to a broker. Once the namespace is created with its real bundles, two brokers
// can serve the same topic. So a safe request goes first. Its answer is not cached, because a namespace can be deleted.
import { isIssuerOutage, isNonPersistent } from "@pulsewire/protocol/internal";
import type { Connection, RequestOptions } from "../connection/connection.ts";
import { reportsOutage } from "../connection/outage.ts";
import { PulsarError } from "../errors.ts";
import type { HttpResponse } from "../security/http-exchange.ts";
import { hasCode } from "../util/has-code.ts";
import { reasonIn } from "./http-responses.ts";

const MISSING = /(Namespace|Tenant) (not found|does not exist)/;

/** The kind of route, `tenant/namespace/topic`, and the rest. */
const TOPIC_ROUTE = /^\/admin\/v2\/(schemas|persistent|non-persistent)\/([^/]+\/[^/]+\/[^/]+)(.*)$/;

/**
 * Matches a method and a route without its topic. Found by experiment on 4.0.7. For any topic, they are the routes for
 * schemas, properties, the last message id, the compaction status and deletion. For a non-persistent one, they also
 * include the partition count, internal stats and permissions.
 */
const UNSAFE_ROUTES: readonly RegExp[] = [
  /^\w+ schemas/,
  /^GET non-persistent\/(partitions|internalStats)$/,
  /^\w+ non-persistent\/permissions/,
  /^GET (non-)?persistent\/(properties|lastMessageId|compaction)$/,
  /^DELETE (non-)?persistent(\/partitions)?$/,
];

/** The bodies of the unsafe requests that succeed without a namespace. */
const EMPTY_RESULTS: Readonly<Record<string, string>> = {
  "GET schemas/schemas": '{"getSchemaResponses":[]}',
  "DELETE schemas/schema": '{"version":0}',
  "DELETE non-persistent": "",
};

const MAX_ATTEMPTS = 3;
const DENIED: readonly number[] = [401, 403];
/** These leave it open whether the namespace exists. */
const BUSY: readonly number[] = [429, 502, 503, 504];

/**
 * Calls `send`, unless the request is unsafe and its namespace is missing. It then answers as the broker would.
 *
 * @param get need not follow redirects, because a broker only redirects within a namespace that exists
 * @param hasOtherHost whether the caller tries another host after a lost connection
 */
export async function guardHttpRequest(
  method: string,
  url: URL,
  get: (url: URL) => Promise<HttpResponse>,
  send: () => Promise<HttpResponse>,
  hasOtherHost: boolean,
): Promise<HttpResponse> {
  const [, kind = "", topic, rest = ""] = TOPIC_ROUTE.exec(url.pathname) ?? [];
  const route = `${method} ${kind}${rest}`;
  if (!UNSAFE_ROUTES.some((unsafe) => unsafe.test(route))) return await send();
  const check = new URL(`/admin/v2/persistent/${topic}/partitions`, url);
  let response = await (hasOtherHost ? get(check) : getUnlessDropped(get, check));
  if (response === undefined) return await send();
  // A refused request does the same harm. Only a lookup checks the namespace before the role.
  if (DENIED.includes(response.status)) {
    const lookup = await get(new URL(`/lookup/v2/topic/persistent/${topic}`, url));
    if (isMissing(lookup)) return response;
    response = lookup;
  }
  if (!isMissing(response)) return BUSY.includes(response.status) ? response : await send();
  const body = EMPTY_RESULTS[route];
  return body === undefined ? response : { ...response, status: 200, body, bytes: Buffer.from(body) };
}

/** Returns undefined if every attempt loses its connection, as with a test's mock that does not expect the request. */
async function getUnlessDropped(get: (url: URL) => Promise<HttpResponse>, url: URL): Promise<HttpResponse | undefined> {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    try {
      return await get(url);
    } catch (error) {
      if (!hasCode(error, "CONNECT") || isIssuerOutage(error)) throw error;
    }
  }
  return undefined;
}

function isMissing({ status, body }: HttpResponse): boolean {
  return status === 404 && MISSING.test(reasonIn(body));
}

/**
 * Rejects if PARTITIONED_METADATA must not be sent for the topic. The other binary lookups are safe. It is unsafe for a
 * non-persistent topic, if the client or the broker turns automatic creation off.
 */
export async function guardPartitionsRequest(
  connection: Connection,
  topic: string,
  options: RequestOptions,
): Promise<void> {
  if (!isNonPersistent(topic)) return;
  try {
    await connection.request("LOOKUP", { topic, authoritative: false }, options);
  } catch (error) {
    if (!PulsarError.isPulsarError(error) || error.serverError === undefined) throw error;
    // Other refusals pass: a topic that is moving has no owner, but it has a partition count.
    if (error.code === "TOO_MANY_REQUESTS" || reportsOutage(error) || MISSING.test(error.message)) throw error;
  }
}
