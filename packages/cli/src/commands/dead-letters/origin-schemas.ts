// A dead letter whose original had no schema version carries its consumer's schema. Registering that on the origin
// could make the broker refuse the origin's other consumers.
import { Schema } from "@pulsewire/client";
import { internalsOf, isFromOtherClient, isSameSchema, retry, versionsFrom } from "@pulsewire/client/internal";
import type { SchemaInfo } from "@pulsewire/protocol";
import { parentTopicOf, unpackKeyValueSchema } from "@pulsewire/protocol/internal";
import type { Context } from "../../context.ts";
import { isPrimitive } from "../../messages/codec.ts";

/**
 * Chooses the schemas under which dead letters return to their origin. It looks in the origin's latest 100 versions. If
 * a schema is not there, JSON or a pair with a JSON half gets the latest version with the same encoding. On a topic
 * without a schema it gets none, unless the pair has an Avro or Protobuf half.
 */
export class OriginSchemas {
  readonly #context: Context;
  readonly #topic: string;
  /** Newest first. */
  readonly #versions: SchemaInfo[];
  readonly #chosen = new WeakMap<Schema<Uint8Array>, Schema<Uint8Array>>();
  readonly #declared = new WeakSet<SchemaInfo>();

  static async fetch(context: Context, topic: string): Promise<OriginSchemas> {
    return new OriginSchemas(context, parentTopicOf(topic), await fetchVersions(context, topic));
  }

  private constructor(context: Context, topic: string, versions: SchemaInfo[]) {
    this.#context = context;
    this.#topic = topic;
    this.#versions = versions;
  }

  /** Returns a dead letter's own schema, unless it is JSON and the origin lacks it. */
  choose(own: Schema<Uint8Array>): Schema<Uint8Array> {
    const chosen = this.#chosen.get(own) ?? this.#choose(own);
    this.#chosen.set(own, chosen);
    return chosen;
  }

  /** Call once the broker has accepted a schema. Warns if that has added a version. */
  onDeclared({ info }: Schema<Uint8Array>): void {
    if (info === undefined || this.#declared.has(info)) return;
    this.#declared.add(info);
    if (this.#has(info)) return;
    this.#versions.unshift(info);
    this.#context.terminal.note(
      `warning: the replay has registered a dead letter's ${info.type} schema as a new version of ${this.#topic}, ` +
        `so the broker now checks consumers against it; see "pulsewire schemas list ${this.#topic}"`,
    );
  }

  #choose(own: Schema<Uint8Array>): Schema<Uint8Array> {
    const { info } = own;
    if (info === undefined || !partsOf(info).some(({ type }) => type === "JSON") || this.#has(info)) return own;
    // Unlike no version, this also works where schema validation is enforced.
    const version = this.#versions.find((each) => hasSameEncoding(info, each));
    if (version !== undefined) return { ...Schema.bytes, info: version };
    // On a topic of another type, the broker must get the chance to refuse the copy. Avro and Protobuf need their schema.
    const needsSchema = partsOf(info).some(({ type }) => type !== "JSON" && type !== "NONE" && !isPrimitive(type));
    if (this.#versions.length > 0 || needsSchema) return own;
    // The topic may have lost this schema. A dead letter topic can serve several origins, so that is not certain.
    if (isFromOtherClient(info)) {
      this.#context.terminal.note(
        `warning: ${this.#topic} has no schema, so the replay registers none. The broker refuses consumers that ` +
          "declare one until a producer has registered it",
      );
    }
    return Schema.bytes;
  }

  #has(info: SchemaInfo): boolean {
    return this.#versions.some((version) => isSameSchema(info, version));
  }
}

/** Lists a topic's schemas. Retries as a producer would, for example while the topic moves to another broker. */
export async function fetchVersions({ client, signal }: Context, topic: string): Promise<SchemaInfo[]> {
  const context = internalsOf(client)?.context;
  if (context === undefined) return [];
  const { lookup, operationTimeoutMs: timeoutMs } = context;
  const attempt = async (): Promise<SchemaInfo[]> => {
    const latest = await lookup.schema(topic);
    const versions: SchemaInfo[] = [];
    if (latest === undefined) return versions;
    for await (const info of versionsFrom(latest, { topic, lookup, signal })) {
      // Apache Pulsar marks deleted schemas with a version of this type.
      if (info.type === "NONE") break;
      versions.push(info);
    }
    return versions;
  };
  return await retry(attempt, { ...context, timeoutMs, signal });
}

function partsOf(info: SchemaInfo): SchemaInfo[] {
  if (info.type !== "KEY_VALUE") return [info];
  const { key, value } = unpackKeyValueSchema(info);
  return [key, value];
}

/** Whether a version can decode the payloads of a schema. JSON needs no definition for that. */
function hasSameEncoding(own: SchemaInfo, version: SchemaInfo): boolean {
  // A consumer can read one half of a pair as bytes, whatever its type is.
  if (own.type === "NONE") return true;
  if (own.type !== version.type) return false;
  if (own.type !== "KEY_VALUE") return own.type === "JSON" || isSameSchema(own, version);
  const [one, other] = [unpackKeyValueSchema(own), unpackKeyValueSchema(version)];
  return (
    one.encodingType === other.encodingType &&
    hasSameEncoding(one.key, other.key) &&
    hasSameEncoding(one.value, other.value)
  );
}
