import {
  type CommandGetSchema,
  type KeyValue,
  ServerError,
  schemaTypeToWire,
  schemaVersionFromBytes,
  schemaVersionToBytes,
  TopicName,
} from "@pulsewire/protocol";
import type { StoredSchema } from "../schema/schema-registry.ts";
import { ServerFailure } from "../server-failure.ts";
import { checkMayUse } from "./request-checks.ts";
import type { Session } from "./session.ts";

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
