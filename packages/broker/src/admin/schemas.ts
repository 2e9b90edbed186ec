import { type SchemaInfo, TopicName } from "@pulsewire/protocol";
import { isSchemaType, withoutDomain } from "@pulsewire/protocol/internal";
import type { BrokerCore } from "../core/broker-core.ts";
import type { SchemaCompatibilityStrategy } from "../schema/compatibility-strategy.ts";
import type { StoredSchema } from "../schema/schema-documents.ts";
import type { JsonObject } from "../storage/storage.ts";
import type { AdminRequest } from "./admin-request.ts";
import { httpError } from "./http-errors.ts";
import { type HttpResponse, json } from "./http-exchange.ts";
import { keyValueDataToText, keyValueTextToData } from "./key-value-schema-text.ts";
import type { Handler, Method, Route } from "./router.ts";
import { namespaceOf } from "./topic-target.ts";

const PATTERN = "/admin/v2/schemas/:tenant/:namespace/:topic";

/** `/admin/v2/schemas`. Partitions share their topic's schema. */
export function schemaRoutes(core: BrokerCore): Route[] {
  const route = (method: Method, suffix: string, handle: Handler): Route => ({
    method,
    pattern: `${PATTERN}${suffix}`,
    access: "lookup",
    handle,
  });
  return [
    route("GET", "/schema", (request) => show(core.schemas.latest(schemaTopic(request)))),
    route("GET", "/schema/:version", (request) =>
      show(core.schemas.byVersion(schemaTopic(request), request.integerParam("version"))),
    ),
    route("GET", "/schemas", (request) => showAll(core, request)),
    { ...route("POST", "/schema", (request) => post(core, request)), access: "produce" },
    { ...route("DELETE", "/schema", (request) => remove(core, request)), access: "tenant-admin" },
    route("POST", "/compatibility", (request) => checkCompatibility(core, request)),
    route("POST", "/version", (request) => findVersion(core, request)),
  ];
}

function schemaTopic(request: AdminRequest): string {
  return TopicName.of("persistent", namespaceOf(request), request.param("topic")).partitionedTopic.toString();
}

function show(stored: StoredSchema | undefined): HttpResponse {
  if (stored === undefined || stored.isDeleted) throw httpError(404, "Schema not found");
  return json(toJson(stored));
}

function showAll({ schemas }: BrokerCore, request: AdminRequest): HttpResponse {
  const topic = schemaTopic(request);
  const isSchemaDeleted = schemas.latest(topic)?.isDeleted ?? true;
  const shown = isSchemaDeleted ? [] : schemas.all(topic).filter(({ isDeleted }) => !isDeleted);
  return json({ getSchemaResponses: shown.map(toJson) });
}

function post(core: BrokerCore, request: AdminRequest): HttpResponse {
  const topic = schemaTopic(request);
  if (!core.catalog.hasNamespace(namespaceOf(request))) throw httpError(404, "Namespace not found");
  const schema = readSchema(request, topic);
  const version = core.schemas.getOrAdd(topic, schema, strategyOf(core, topic), true, request.role);
  return json({ version: { version } });
}

function remove({ schemas }: BrokerCore, request: AdminRequest): HttpResponse {
  const force = request.flag("force");
  const version = schemas.delete(schemaTopic(request), force);
  return json({ version: force ? -1 : version });
}

function checkCompatibility(core: BrokerCore, request: AdminRequest): HttpResponse {
  const topic = schemaTopic(request);
  const strategy = strategyOf(core, topic);
  const schema = readSchema(request, topic);
  const conflict = core.schemas.conflictOf(topic, schema, strategy);
  // Pulsar 4.0.7 responds with 500 for an incompatible schema.
  if (conflict !== undefined) throw httpError(500, conflict);
  return json({ schemaCompatibilityStrategy: strategy, compatibility: true }, 202);
}

function findVersion({ schemas }: BrokerCore, request: AdminRequest): HttpResponse {
  const topic = schemaTopic(request);
  return json({ version: schemas.versionOf(topic, readSchema(request, topic)) ?? -1 });
}

function strategyOf({ catalog, config }: BrokerCore, topic: string): SchemaCompatibilityStrategy {
  const { schemaCompatibilityStrategy } = catalog.policiesOf(TopicName.parse(topic));
  return schemaCompatibilityStrategy ?? config.schemaCompatibilityStrategy;
}

function readSchema({ body }: AdminRequest, topic: string): SchemaInfo {
  const type = body.field("type").string();
  if (type === undefined || !isSchemaType(type)) throw httpError(422, `Unknown schema type ${JSON.stringify(type)}`);
  const schema = body.field("schema").string() ?? "";
  const properties = body.field("properties").properties();
  const name = withoutDomain(topic);
  if (type === "KEY_VALUE") return { name, type, schemaData: keyValueTextToData(schema), properties };
  return { name, type, schemaData: Buffer.from(schema, "utf8"), properties };
}

function toJson({ version, schema, timestampMs }: StoredSchema): JsonObject {
  const data =
    schema.type === "KEY_VALUE" ? keyValueDataToText(schema) : Buffer.from(schema.schemaData).toString("utf8");
  return { version, type: schema.type, timestamp: timestampMs, data, properties: { ...schema.properties } };
}
