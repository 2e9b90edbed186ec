import { isUtf8 } from "node:buffer";
import { type CallOptions, InvalidConfigurationError, type Schema, type SchemaInfo } from "@pulsewire/client";
import { adapterOf, schemaOfDefinition, topicSchemaOfJson } from "@pulsewire/client/internal";
import {
  isDefinition,
  isSchemaType,
  parseLenientJson,
  partsOf,
  reasonOf,
  unpackKeyValueSchema,
} from "@pulsewire/protocol/internal";
import type { RequestDefinition, TopicDefinition } from "@pulsewire/protocol/topics";
import type { DeleteOptions } from "./options.ts";
import { checkInteger, invalidArgument, namespaceSegments, parseAnyTopic, segment } from "./paths.ts";
import type { Long } from "./policies.ts";
import { uploadSchema } from "./upload-schema.ts";
import { forced, type WebService } from "./web-service.ts";

/** A stored schema and its version, which starts at 0. */
export interface SchemaInfoWithVersion {
  readonly version: bigint;
  readonly schemaInfo: SchemaInfo;
}

/** Options for reading a schema. */
export interface GetSchemaOptions extends CallOptions {
  /** The latest version by default. */
  readonly version?: Long | undefined;
}

type StoredSchema = Readonly<Record<string, unknown>> & { readonly version: Long };

/** Schema operations, available as `admin.schemas`. Partitions share their topic's schema. */
export class Schemas {
  readonly #service: WebService;

  /** @internal */
  constructor(service: WebService) {
    this.#service = service;
  }

  /** Returns a topic's schema. Rejects with `NOT_FOUND` if it has none. */
  async getSchemaInfo(topic: string, options?: GetSchemaOptions): Promise<SchemaInfo> {
    return (await this.getSchemaInfoWithVersion(topic, options)).schemaInfo;
  }

  /** Returns a topic's schema and its version. Rejects with `NOT_FOUND` if it has none. */
  async getSchemaInfoWithVersion(topic: string, options?: GetSchemaOptions): Promise<SchemaInfoWithVersion> {
    const version = options?.version === undefined ? "" : `/${checkInteger("version", options.version)}`;
    const stored = await this.#service.json<StoredSchema>("GET", `${schemasPath(topic)}/schema${version}`, options, {
      takes: ["version"],
    });
    return { version: BigInt(stored.version), schemaInfo: topicSchemaOfJson(stored, topic).info };
  }

  /** Returns every version of a topic's schema, oldest first. */
  async getAllSchemas(topic: string, options?: CallOptions): Promise<SchemaInfo[]> {
    const path = `${schemasPath(topic)}/schemas`;
    const all = await this.#service.json<{ getSchemaResponses: StoredSchema[] }>("GET", path, options);
    return all.getSchemaResponses.map((stored) => topicSchemaOfJson(stored, topic).info);
  }

  /**
   * Adds a schema version, such as `Schema.string`. Rejects with `CONFLICT` if it is incompatible.
   *
   * The admin API would misread three kinds of schema, so they are rejected: a definition that is not UTF-8, a nested
   * key/value schema, and a half of a pair with a definition but no type.
   *
   * The broker stores a first version even if a default does not fit its type, and then refuses every producer.
   * `pulsewire schemas create` checks for that.
   */
  async createSchema<T>(
    topic: string,
    schema: Schema<T> | Omit<SchemaInfo, "name">,
    options?: CallOptions,
  ): Promise<void> {
    if ("load" in schema) await schema.load?.();
    const info = "info" in schema ? schema.info : schema;
    if (info?.schemaData === undefined)
      throw invalidArgument("schema", info, "a SchemaInfo, or a Schema that declares one");
    // Producers of earlier releases may need exactly their own form.
    await this.#upload(topic, info as SchemaInfo, options, adapterOf(info as SchemaInfo)?.releasedForm);
  }

  /**
   * Registers the schema of a topic or request definition, as its producer would. Use it where only administrators may
   * register schemas. Rejects with `CONFLICT` if it is incompatible.
   */
  async registerDefinition(definition: TopicDefinition | RequestDefinition, options?: CallOptions): Promise<void> {
    const schema = isDefinition(definition) ? schemaOfDefinition(partsOf(definition)) : undefined;
    await schema?.load?.();
    if (schema?.info === undefined)
      throw invalidArgument("definition", definition, "a definition that registers a schema");
    await this.#upload(definition.name, schema.info, options);
  }

  /** Deletes every version of a topic's schema. `force` also erases them from storage. */
  async deleteSchema(topic: string, options?: DeleteOptions): Promise<void> {
    await this.#service.send("DELETE", `${schemasPath(topic)}/schema`, options, forced(options));
  }

  async #upload(
    topic: string,
    info: SchemaInfo,
    options: CallOptions | undefined,
    preferred?: SchemaInfo,
  ): Promise<void> {
    const path = `${schemasPath(topic)}/schema`;
    await uploadSchema(topic, info, {
      preferred,
      logger: this.#service.logger,
      request: `POST ${path}`,
      upload: (form) => this.#service.send("POST", path, options, { body: schemaBodyOf(form) }),
      get: (version) => this.getSchemaInfoWithVersion(topic, { ...options, version }),
    });
  }
}

export function schemasPath(topic: string): string {
  const { namespace, localName } = parseAnyTopic(topic).partitionedTopic;
  // Brokers decode the name twice on these routes.
  const name = encodeURIComponent(segment("topic", localName));
  return `/admin/v2/schemas/${namespaceSegments(namespace.toString())}/${name}`;
}

export function schemaBodyOf({ type, schemaData, properties }: Omit<SchemaInfo, "name">): object {
  if (!isSchemaType(type) || type === "AUTO_CONSUME")
    throw invalidArgument("schema.type", type, 'a type such as "AVRO"');
  // A Map would be sent as an empty object, and Apache Pulsar fails on null.
  const isScalar = (value: unknown): boolean => typeof value !== "object";
  if (properties instanceof Map || !Object.values(properties ?? {}).every(isScalar)) {
    throw invalidArgument("schema.properties", properties, "an object of strings");
  }
  const schema = type === "KEY_VALUE" ? pairText({ name: "", type, schemaData, properties }) : textOf(schemaData);
  return { type, schema, properties };
}

/** Each half is nested JSON, or an empty string if it has no definition. */
function pairText(info: SchemaInfo): string {
  try {
    const { key, value } = unpackKeyValueSchema({ ...info, properties: { ...info.properties } });
    return `{"key":${halfText("key", key)},"value":${halfText("value", value)}}`;
  } catch (error) {
    const problem = { option: "schema", given: `an invalid one (${reasonOf(error)})`, expected: "a KEY_VALUE schema" };
    throw new InvalidConfigurationError("argument", [problem]);
  }
}

function halfText(half: string, { type, schemaData }: SchemaInfo): string {
  if (type === "KEY_VALUE") throw new Error("the admin API cannot carry a nested pair");
  const text = textOf(schemaData);
  if (text === "") return '""';
  // Apache Pulsar would accept it, and treat that half as raw bytes.
  if (type === "NONE") throw new Error(`the ${half} has a definition, but no property "${half}.schema.type" for it`);
  parseLenientJson(text);
  return text;
}

/** The request is JSON, which would replace invalid UTF-8. */
function textOf(schemaData: Uint8Array): string {
  const bytes = Buffer.from(schemaData);
  if (isUtf8(bytes)) return bytes.toString();
  throw invalidArgument("schema.schemaData", schemaData, "UTF-8 text");
}
