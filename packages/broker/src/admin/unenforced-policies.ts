import type { AdminRequest } from "./admin-request.ts";
import { httpError } from "./http-errors.ts";
import { EMPTY_OK, type HttpResponse, json, NO_CONTENT } from "./http-exchange.ts";
import type { Handler, Method } from "./router.ts";

type Level = "namespace" | "topic";

const BOTH = { namespace: EMPTY_OK, topic: EMPTY_OK };

/** The policies that this broker does not enforce, by path, with Pulsar's response at each level while they are unset. */
const UNENFORCED: Readonly<Record<string, { readonly [Key in Level]?: HttpResponse }>> = {
  persistence: BOTH,
  dispatchRate: BOTH,
  subscriptionDispatchRate: BOTH,
  replicatorDispatchRate: BOTH,
  subscribeRate: BOTH,
  deduplicationSnapshotInterval: BOTH,
  offloadPolicies: BOTH,
  entryFilters: BOTH,
  maxSubscriptionsPerTopic: { namespace: EMPTY_OK, topic: NO_CONTENT },
  subscriptionTypesEnabled: { namespace: json([]), topic: NO_CONTENT },
  resourcegroup: { namespace: EMPTY_OK },
  offloadThreshold: { namespace: json(-1) },
  maxTopicsPerNamespace: { namespace: json(0) },
  properties: { namespace: json({}) },
  replication: { topic: EMPTY_OK },
  shadowTopics: { topic: EMPTY_OK },
};

/** These policies read as unset and can be removed. Setting one fails with the reason. */
export function unenforcedPolicies(
  level: Level,
  requireTarget: (request: AdminRequest) => unknown,
): { readonly method: Method; readonly path: string; readonly handle: Handler }[] {
  return Object.entries(UNENFORCED).flatMap(([path, { [level]: unset }]) => {
    if (unset === undefined) return [];
    return (["GET", "POST", "PUT", "DELETE"] as const).map((method) => ({
      method,
      path,
      handle: (request: AdminRequest) => {
        requireTarget(request);
        if (method === "GET") return unset;
        if (method === "DELETE") return NO_CONTENT;
        throw httpError(501, `The embedded broker does not enforce the ${level} policy ${path}, so it was not set`);
      },
    }));
  });
}
