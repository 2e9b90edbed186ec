import { bundleRangeOf, DEFAULT_BUNDLES } from "../catalog/bundles.ts";
import type { BrokerAddress } from "../catalog/ownership.ts";
import type { BrokerCore } from "../core/broker-core.ts";
import type { AdvertisedListener } from "../options/broker-options.ts";
import type { AdminRequest } from "./admin-request.ts";
import { httpError } from "./http-errors.ts";
import { type HttpResponse, json, textResponse } from "./http-exchange.ts";
import type { Route } from "./router.ts";
import { topicOf } from "./topic-target.ts";

/** `/lookup/v2/topic`: finds the broker that owns a topic. */
export function lookupRoutes(core: BrokerCore): Route[] {
  return ["persistent", "non-persistent"].flatMap((domain): Route[] => {
    const pattern = `/lookup/v2/topic/:domain(${domain})/:tenant/:namespace/:topic`;
    return [
      { method: "GET", pattern, access: "lookup", handle: (request) => lookUp(core, request) },
      {
        method: "GET",
        pattern: `${pattern}/bundle`,
        access: "lookup",
        handle: (request) => textResponse(bundleRangeOf(topicOf(request), DEFAULT_BUNDLES)),
      },
    ];
  });
}

function lookUp(core: BrokerCore, request: AdminRequest): HttpResponse {
  const topic = topicOf(request);
  const listener = request.query("listenerName") ?? request.http.listenerName ?? "";
  const { advertisedListeners } = request.http;
  const advertised = Object.hasOwn(advertisedListeners, listener) ? advertisedListeners[listener] : undefined;
  if (listener !== "" && advertised === undefined) throw httpError(500, `the broker do not have ${listener} listener`);
  if (!core.catalog.hasNamespace(topic.namespace)) throw httpError(404, "Namespace not found");
  // Unlike the binary lookup, this one checks the topic.
  if (topic.isPersistent && !core.topics.isKnownOrAllowed(topic))
    throw httpError(404, `Topic not found ${topic.toString()}`);
  const present = core.ownership.ownerOf(topic);
  if (present !== undefined) return found(present, present.brokerId === request.http.brokerId ? advertised : undefined);
  const owner = core.ownership.acquire(topic, request.http.brokerId);
  // A broker cannot take ownership on behalf of another, so redirect the client to the new owner.
  return owner.brokerId === request.http.brokerId ? found(owner, advertised) : redirect(request, owner);
}

function found(owner: BrokerAddress, advertised?: AdvertisedListener): HttpResponse {
  const { serviceUrl = "", serviceUrlTls = "" } = advertised ?? owner;
  return json({
    brokerUrl: serviceUrl,
    ...(serviceUrlTls === "" ? {} : { brokerUrlTls: serviceUrlTls }),
    httpUrl: owner.webServiceUrl,
    nativeUrl: serviceUrl,
    brokerUrlSsl: serviceUrlTls,
    ...(owner.webServiceUrlTls === undefined ? {} : { httpUrlTls: owner.webServiceUrlTls }),
  });
}

function redirect(request: AdminRequest, owner: BrokerAddress): HttpResponse {
  const base = request.http.isSecure ? (owner.webServiceUrlTls ?? owner.webServiceUrl) : owner.webServiceUrl;
  const [path = ""] = request.http.target.split("?", 1);
  const query = new URLSearchParams(request.http.target.slice(path.length));
  query.set("authoritative", "true");
  return { status: 307, headers: { location: `${base}${path}?${query.toString()}` } };
}
