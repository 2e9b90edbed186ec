import { MAX_PARTITIONS, TOO_MANY_PARTITIONS } from "../catalog/partition-limit.ts";
import type { BrokerCore } from "../core/broker-core.ts";
import { isJsonObject } from "../storage/storage.ts";
import type { AdminRequest } from "./admin-request.ts";
import { httpError } from "./http-errors.ts";
import { type HttpResponse, json, NO_CONTENT } from "./http-exchange.ts";
import type { JsonInput } from "./json-input.ts";
import type { Route } from "./router.ts";
import { topicRoute } from "./topic-routes.ts";
import { partitionNames, topicOf } from "./topic-target.ts";
import { deleteTopic, requireNoClients } from "./topics.ts";

export function topicPartitionRoutes(core: BrokerCore): Route[] {
  return [
    ...topicRoute("GET", "/partitions", "lookup", (request) => show(core, request)),
    ...topicRoute("PUT", "/partitions", "tenant-admin", (request) => create(core, request)),
    ...topicRoute("POST", "/partitions", "tenant-admin", (request) => expand(core, request)),
    ...topicRoute("DELETE", "/partitions", "tenant-admin", (request) => remove(core, request)),
    ...topicRoute("POST", "/createMissedPartitions", "tenant-admin", (request) => createMissed(core, request)),
  ];
}

function show({ catalog, topics }: BrokerCore, request: AdminRequest): HttpResponse {
  const topic = topicOf(request);
  if (request.flag("checkAllowAutoCreation")) {
    const partitions = topics.partitionsOrCreate(topic, true);
    return json({ partitions, deleted: false });
  }
  const partitions = catalog.partitions(topic);
  if (partitions === undefined) topics.partitionsOrCreate(topic, false);
  const properties = partitions === undefined ? undefined : catalog.topicProperties(topic);
  return json({ partitions: partitions ?? 0, deleted: false, ...(properties === undefined ? {} : { properties }) });
}

function create({ catalog, topics }: BrokerCore, request: AdminRequest): HttpResponse {
  const topic = topicOf(request);
  const { body } = request;
  body.skipDefaults({ deleted: false });
  const partitions = countOf(isJsonObject(body.value) ? body.field("partitions") : body);
  const hasProperties = isJsonObject(body.value) && isJsonObject(body.value["properties"]);
  const properties = hasProperties ? body.field("properties").properties() : undefined;
  const wasInferred = topics.inferred?.release(topic) === true;
  if (catalog.partitions(topic) !== undefined && !wasInferred) throw httpError(409, "This topic already exists");
  if (wasInferred) catalog.replacePartitions(topic, partitions, properties);
  else catalog.setPartitions(topic, partitions, properties);
  return NO_CONTENT;
}

function expand({ catalog, topics }: BrokerCore, request: AdminRequest): HttpResponse {
  const topic = topicOf(request);
  const partitions = countOf(request.body);
  if (catalog.partitions(topic) === undefined) {
    throw httpError(409, `Topic ${topic.toString()} is not the partitioned topic.`);
  }
  catalog.setPartitions(topic, partitions);
  topics.inferred?.release(topic);
  return NO_CONTENT;
}

function remove(core: BrokerCore, request: AdminRequest): HttpResponse {
  const { catalog, schemas, topics } = core;
  const topic = topicOf(request);
  const count = catalog.partitions(topic);
  if (count === undefined) {
    if (!topics.has(topic)) throw httpError(404, `Topic ${topic.toString()} not found.`);
    throw httpError(
      409,
      `${topic.toString()} is a non-partitioned topic. Instead of calling delete-partitioned-topic please call delete.`,
    );
  }
  const force = request.flag("force");
  const partitions = partitionNames(topic, count).filter((name) => topics.has(name));
  // Check every partition before deleting any.
  for (const name of partitions) {
    const loaded = topics.loadedTopic(name);
    if (loaded !== undefined) requireNoClients(loaded, force);
  }
  for (const name of partitions) deleteTopic(core, name, true);
  catalog.deletePartitions(topic);
  topics.inferred?.release(topic);
  if (schemas.latest(topic.toString()) !== undefined) schemas.delete(topic.toString(), true);
  return NO_CONTENT;
}

function createMissed({ catalog, topics }: BrokerCore, request: AdminRequest): HttpResponse {
  const topic = topicOf(request);
  const count = catalog.partitions(topic);
  if (count === undefined) throw httpError(404, `Topic ${topic.toString()} does not exist`);
  topics.store(partitionNames(topic, count));
  return NO_CONTENT;
}

function countOf(input: JsonInput): number {
  if (input.value === undefined) throw httpError(400, "The body must be the number of partitions");
  const value = input.integer() ?? 0;
  if (value <= 0) throw httpError(406, "Number of partitions should be more than 0");
  if (value > MAX_PARTITIONS) throw httpError(406, TOO_MANY_PARTITIONS);
  return value;
}
