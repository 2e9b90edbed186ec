import {
  type CommandGetOrCreateSchema,
  type CommandGetSchema,
  type KeyValue,
  type SchemaInfo,
  ServerError,
  schemaVersionFromBytes,
  schemaVersionToBytes,
  TopicName,
} from "@pulsewire/protocol";
import { schemaTypeToWire } from "@pulsewire/protocol/internal";
import type { StoredSchema } from "../schema/schema-documents.ts";
import { ServerFailure } from "../server-failure.ts";
import { checkMayUse } from "./request-checks.ts";
import { schemaOf } from "./request-fields.ts";
import type { Session } from "./session.ts";

const NO_VERSION = Buffer.alloc(0);

/** Responds with the requested schema version, or the latest by default. */
export function onGetSchema(session: Session, body: CommandGetSchema): void {
  const topic = TopicName.parse(body.topic);
  checkMayUse(session, topic, "lookup");
  const stored = findSchema(session, topic.partitionedTopic.toString(), body.schemaVersion);
  if (stored === undefined || stored.isDeleted) {
    throw new ServerFailure(ServerError.TopicNotFound, `Topic not found or no-schema ${topic.toString()}`);
  }
  const { schema, version } = stored;
  const { namespace, localName } = topic.partitionedTopic;
  session.connection.send("GET_SCHEMA_RESPONSE", {
    requestId: body.requestId,
    schema: {
      name: `${namespace.toString()}/${localName}`,
      schemaData: schema.schemaData,
      type: schemaTypeToWire(schema.type),
      properties: Object.entries(schema.properties).map(([key, value]): KeyValue => ({ key, value })),
    },
    schemaVersion: schemaVersionToBytes(BigInt(version)),
  });
}

function findSchema(
  { core: { schemas } }: Session,
  topic: string,
  versionBytes: Uint8Array | undefined,
): StoredSchema | undefined {
  if (versionBytes === undefined) return schemas.latest(topic);
  const version = schemaVersionFromBytes(versionBytes);
  if (version === undefined) throw new ServerFailure(ServerError.IncompatibleSchema, "Empty schema version");
  return schemas.byVersion(topic, Number(version));
}

/** Responds with the version of an additional schema that a producer wants to use. */
export function onGetOrCreateSchema(session: Session, body: CommandGetOrCreateSchema): void {
  const topic = TopicName.parse(body.topic);
  // A consumer can register a schema too, and Pulsar checks no grant here.
  checkMayUse(session, topic, "lookup");
  session.core.topics.getOrCreate(topic, false);
  const schema = schemaOf(body.schema);
  session.connection.send("GET_OR_CREATE_SCHEMA_RESPONSE", {
    requestId: body.requestId,
    schemaVersion: versionOf(session, topic, schema?.type === "NONE" ? undefined : schema),
  });
}

function versionOf({ core, connection }: Session, topic: TopicName, schema: SchemaInfo | undefined): Uint8Array {
  const name = topic.partitionedTopic.toString();
  const policies = core.catalog.policiesOf(topic);
  if (schema === undefined) {
    const latest = core.schemas.latest(name);
    const isEnforced = policies.schemaValidationEnforced ?? core.config.schemaValidationEnforced;
    if (isEnforced && latest !== undefined && !latest.isDeleted) {
      throw new ServerFailure(ServerError.IncompatibleSchema, "The topic requires a schema");
    }
    return NO_VERSION;
  }
  const wanted = policies.schemaCompatibilityStrategy ?? "UNDEFINED";
  const strategy = wanted === "UNDEFINED" ? core.config.schemaCompatibilityStrategy : wanted;
  const allowAutoUpdate = policies.isAllowAutoUpdateSchema ?? true;
  return schemaVersionToBytes(BigInt(core.schemas.getOrAdd(name, schema, strategy, allowAutoUpdate, connection.role)));
}
