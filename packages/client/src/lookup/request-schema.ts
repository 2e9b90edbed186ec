import { schemaInfoFromWire } from "@pulsewire/protocol";
import type { Connection, RequestOptions } from "../connection/connection.ts";
import { hasCode } from "../util/has-code.ts";
import type { TopicSchema } from "./lookup-service.ts";

/** Asks one broker for a version of a topic's schema, by default the latest. Resolves to undefined if there is none. */
export async function requestSchema(
  connection: Connection,
  topic: string,
  schemaVersion: Uint8Array | undefined,
  options: RequestOptions,
): Promise<TopicSchema | undefined> {
  const response = await connection
    .request("GET_SCHEMA", { topic, schemaVersion }, { ...options, topic })
    .catch((error: unknown) => {
      // Brokers also return this for an existing topic that has no schema.
      if (!hasCode(error, "TOPIC_NOT_FOUND")) throw error;
    });
  if (response?.schema === undefined) return undefined;
  // Copied because it outlives the read buffer.
  const version = response.schemaVersion === undefined ? undefined : Uint8Array.from(response.schemaVersion);
  return { info: schemaInfoFromWire(response.schema), version };
}
