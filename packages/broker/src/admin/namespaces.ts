import { type NamespaceName, ProtocolError } from "@pulsewire/protocol";
import { isSystemTopic } from "@pulsewire/protocol/internal";
import type { BrokerCore } from "../core/broker-core.ts";
import type { AdminRequest } from "./admin-request.ts";
import { httpError } from "./http-errors.ts";
import { type HttpResponse, json, NO_CONTENT } from "./http-exchange.ts";
import { namespaceDocument, policiesFromDocument, topicGrantsFromDocument } from "./namespace-document.ts";
import type { Route } from "./router.ts";
import { existingNamespace, namespaceOf } from "./topic-target.ts";

const PATTERN = "/admin/v2/namespaces/:tenant/:namespace";
const MODES = ["ALL", "PERSISTENT", "NON_PERSISTENT"] as const;

/** `/admin/v2/namespaces`: manages namespaces and lists their topics. */
export function namespaceRoutes(core: BrokerCore): Route[] {
  const { catalog, topics, config } = core;
  const show = (request: AdminRequest): HttpResponse => {
    const namespace = existingNamespace(core, request);
    const grants = catalog.topicsWithPolicies(namespace).flatMap((topic) => {
      const { authPolicies } = catalog.topicPolicies(topic);
      return authPolicies === undefined ? [] : [[topic, authPolicies] as const];
    });
    return json(namespaceDocument(catalog.namespacePolicies(namespace), grants, config.clusterName));
  };
  const create = (request: AdminRequest): HttpResponse => {
    const namespace = validNamespace(request);
    catalog.createNamespace(namespace, policiesFromDocument(request.body, namespace, config.clusterName));
    for (const [topic, authPolicies] of topicGrantsFromDocument(request.body, namespace)) {
      catalog.setTopicPolicies(topic, { authPolicies });
    }
    return NO_CONTENT;
  };
  const remove = (request: AdminRequest): HttpResponse => {
    const namespace = namespaceOf(request);
    if (request.flag("force")) throw httpError(405, "Broker doesn't allow forced deletion of namespaces");
    if (!catalog.hasNamespace(namespace)) throw httpError(404, `Namespace ${namespace.toString()} does not exist.`);
    catalog.deleteNamespace(namespace);
    return NO_CONTENT;
  };
  const listTopics = (request: AdminRequest): HttpResponse => {
    const namespace = existingNamespace(core, request);
    const wanted = request.query("mode") ?? "PERSISTENT";
    const mode = MODES.find((known) => known === wanted);
    if (mode === undefined) throw httpError(404, "HTTP 404 Not Found");
    const names = topics.list(namespace, mode);
    return json(request.flag("includeSystemTopic") ? names : names.filter((name) => !isSystemTopic(name)));
  };
  return [
    {
      method: "GET",
      pattern: "/admin/v2/namespaces/:tenant",
      access: "tenant-admin",
      handle: (request) => {
        const tenant = request.param("tenant");
        if (catalog.tenant(tenant) === undefined) throw httpError(404, "Tenant not found");
        return json(catalog.namespaces(tenant));
      },
    },
    { method: "GET", pattern: PATTERN, access: "tenant-admin", handle: show },
    { method: "PUT", pattern: PATTERN, access: "tenant-admin", handle: create },
    { method: "DELETE", pattern: PATTERN, access: "tenant-admin", handle: remove },
    { method: "GET", pattern: `${PATTERN}/topics`, access: "list", handle: listTopics },
  ];
}

function validNamespace(request: AdminRequest): NamespaceName {
  try {
    return namespaceOf(request);
  } catch (error) {
    if (error instanceof ProtocolError) throw httpError(412, "Namespace name is not valid");
    throw error;
  }
}
