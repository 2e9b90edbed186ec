import type { BrokerCore } from "../core/broker-core.ts";
import { PULSAR_VERSION } from "../versions.ts";
import { type HttpResponse, json, textResponse } from "./http-exchange.ts";
import type { Route } from "./router.ts";

/** Pulsar identifies a broker by the `host:port` of its web service. */
export function brokerName(webServiceUrl: string): string {
  return webServiceUrl.replace(/^https?:\/\//, "");
}

/** `/admin/v2/brokers`: broker list, health and configuration. */
export function brokerRoutes(core: BrokerCore): Route[] {
  const listBrokers = (): HttpResponse =>
    json(core.ownership.brokers.map(({ webServiceUrl }) => brokerName(webServiceUrl)));
  const get = (path: string, access: Route["access"], handle: Route["handle"]): Route => ({
    method: "GET",
    pattern: `/admin/v2/brokers${path}`,
    access,
    handle,
  });
  return [
    get("", "authenticated", listBrokers),
    get("/:cluster", "authenticated", listBrokers),
    get("/health", "authenticated", () => textResponse("ok")),
    get("/ready", "public", () => textResponse("ok")),
    get("/version", "public", () => textResponse(PULSAR_VERSION)),
    get("/leaderBroker", "authenticated", () => {
      const [leader] = core.ownership.brokers;
      const url = leader?.webServiceUrl ?? "";
      return json({ serviceUrl: url, brokerId: brokerName(url) });
    }),
    get("/configuration/values", "superuser", () => json({})),
    get("/configuration/runtime", "superuser", () =>
      json(
        Object.fromEntries(
          Object.entries(core.config)
            .filter(([, value]) => typeof value !== "object")
            .map(([name, value]) => [name, String(value)]),
        ),
      ),
    ),
  ];
}
