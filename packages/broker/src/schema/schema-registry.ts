import { type SchemaInfo, ServerError } from "@pulsewire/protocol";
import {
  AvroSchemaError,
  avroIdentity,
  consumerCheckOf,
  findInvalidDefault,
  formatJson,
  hasAvroDefinition,
  isSameDefinition,
  producerCheckOf,
  type SchemaCheck,
  versionsToCheck,
} from "@pulsewire/protocol/internal";
import type { BrokerContext } from "../core/broker-context.ts";
import { ServerFailure } from "../server-failure.ts";
import { unpooledCopy } from "../storage/owned-bytes.ts";
import { parsedAvroSchema } from "./avro/parsed-avro-schema.ts";
import type { SchemaCompatibilityStrategy } from "./compatibility-strategy.ts";
import { checkCompatible } from "./schema-compatibility.ts";
import { deleteSchemas, putSchema, readSchemas, type StoredSchema, schemaIdOf } from "./schema-documents.ts";
import { incompatible } from "./schema-failure.ts";
import { schemaText } from "./schema-text.ts";
import { validateSchemaData } from "./validate-schema-data.ts";

type SchemaRegistryCore = Pick<BrokerContext, "storage" | "clock">;

const MAX_CACHED_TOPICS = 10_000;

/**
 * Topic schemas, backed by the metadata store. Partitions share their partitioned topic's schemas.
 *
 * Methods accept full, short and partition topic names.
 */
export class SchemaRegistry {
  readonly #core: SchemaRegistryCore;
  readonly #cache = new Map<string, StoredSchema[]>();

  constructor(core: SchemaRegistryCore) {
    this.#core = core;
  }

  latest(topic: string): StoredSchema | undefined {
    const latest = this.#versions(schemaIdOf(topic)).at(-1);
    return latest?.isDeleted === true ? undefined : latest;
  }

  byVersion(topic: string, version: number): StoredSchema | undefined {
    return this.all(topic).find((stored) => stored.version === version);
  }

  all(topic: string): readonly StoredSchema[] {
    return sinceTombstone(this.#versions(schemaIdOf(topic)));
  }

  /** Returns the version of an identical stored schema. */
  versionOf(topic: string, schema: SchemaInfo): number | undefined {
    return this.all(topic).find((stored) => isSameDefinition(stored.schema, schema))?.version;
  }

  /**
   * Returns the schema's version, first adding it if it is new and compatible.
   * @throws ServerFailure IncompatibleSchema if it conflicts with a stored version, or is new and `allowAutoUpdate` is false
   */
  getOrAdd(
    topic: string,
    schema: SchemaInfo,
    strategy: SchemaCompatibilityStrategy,
    allowAutoUpdate: boolean,
    user = "",
  ): number {
    const schemaId = schemaIdOf(topic);
    if (allowAutoUpdate) validateSchemaData(schema);
    const versions = this.#versions(schemaId);
    const existing = sinceTombstone(versions);
    const known = findEqual(existing, schema);
    if (known !== undefined) return known.version;
    if (!allowAutoUpdate) throw incompatible("Schema not found and schema auto updating is disabled.");
    requireCompatible(existing, schema, producerCheckOf(strategy));
    return this.#append(schemaId, versions, schema, false, user);
  }

  /** Checks a consumer's schema. @throws ServerFailure IncompatibleSchema */
  checkConsumer(topic: string, schema: SchemaInfo, strategy: SchemaCompatibilityStrategy): void {
    const check = consumerCheckOf(strategy);
    if (check.versions === "none") return;
    const existing = this.all(topic);
    if (existing.length === 0) {
      throw incompatible(
        `Failed to add schema to an active topic with empty(BYTES) schema: new schema type ${schema.type}`,
      );
    }
    requireCompatible(existing, schema, check);
  }

  /** Returns why a new version would be refused, or undefined if it is compatible. */
  conflictOf(topic: string, schema: SchemaInfo, strategy: SchemaCompatibilityStrategy): string | undefined {
    validateSchemaData(schema);
    try {
      requireCompatible(this.all(topic), schema, producerCheckOf(strategy));
      return undefined;
    } catch (error) {
      if (error instanceof ServerFailure) return error.message;
      throw error;
    }
  }

  /** Appends a tombstone and returns its version. With `force`, deletes all versions instead. */
  delete(topic: string, force: boolean): number {
    const schemaId = schemaIdOf(topic);
    const versions = this.#versions(schemaId);
    if (force) {
      deleteSchemas(this.#core.storage.metadata, schemaId);
      this.#cache.delete(schemaId);
      return versions.at(-1)?.version ?? 0;
    }
    const none: SchemaInfo = { name: schemaId, type: "NONE", schemaData: Buffer.alloc(0), properties: {} };
    return this.#append(schemaId, versions, none, true, "");
  }

  #append(schemaId: string, versions: StoredSchema[], schema: SchemaInfo, isDeleted: boolean, user: string): number {
    const { type, schemaData, properties } = schema;
    const stored: StoredSchema = {
      version: (versions.at(-1)?.version ?? -1) + 1,
      // Copy the bytes, which may be a view into a frame.
      schema: { name: schemaId, type, schemaData: unpooledCopy(schemaData), properties: { ...properties } },
      timestampMs: this.#core.clock.now(),
      isDeleted,
      user,
    };
    putSchema(this.#core.storage.metadata, schemaId, stored);
    versions.push(stored);
    return stored.version;
  }

  #versions(schemaId: string): StoredSchema[] {
    const cached = this.#cache.get(schemaId);
    if (cached !== undefined) return cached;
    if (this.#cache.size >= MAX_CACHED_TOPICS) {
      for (const oldest of this.#cache.keys()) {
        this.#cache.delete(oldest);
        break;
      }
    }
    const versions = readSchemas(this.#core.storage.metadata, schemaId);
    this.#cache.set(schemaId, versions);
    return versions;
  }
}

/** Returns the versions added since the last deletion. */
function sinceTombstone(versions: readonly StoredSchema[]): readonly StoredSchema[] {
  const last = versions.findLastIndex((stored) => stored.isDeleted);
  return last < 0 ? versions : versions.slice(last + 1);
}

function requireCompatible(existing: readonly StoredSchema[], schema: SchemaInfo, check: SchemaCheck): void {
  const compared = versionsToCheck(check, existing);
  for (const stored of compared) requireSameType(stored, schema);
  const others = compared
    .map((stored) => stored.schema)
    .filter((old) => check.versions === "all" || !isSameDefinition(old, schema));
  if (others.length > 0) checkCompatible(others, schema, check.strategy);
}

function requireSameType({ schema: { type } }: StoredSchema, schema: SchemaInfo): void {
  if (type === schema.type) return;
  throw incompatible(`Incompatible schema: exists schema type ${type}, new schema type ${schema.type}`);
}

/** Finds an equal stored schema. Compares Avro definitions semantically and others byte for byte. */
function findEqual(existing: readonly StoredSchema[], schema: SchemaInfo): StoredSchema | undefined {
  if (!hasAvroDefinition(schema) || existing.length === 0) {
    return existing.find((stored) => isSameDefinition(stored.schema, schema));
  }
  const identity = strictIdentity(schema);
  return existing.find(
    (stored) =>
      hasAvroDefinition(stored.schema) &&
      strictIdentity(stored.schema) === identity &&
      stored.schema.type === schema.type,
  );
}

/** When Pulsar compares schemas, it also validates defaults and reports failures as Avro exceptions. */
function strictIdentity(schema: SchemaInfo): string {
  try {
    const avro = parsedAvroSchema(schemaText(schema));
    const field = findInvalidDefault(avro);
    if (field === undefined) return avroIdentity(avro);
    throw new AvroSchemaError(`Invalid default for field ${field.name}: ${formatJson(field.default)}`, false);
  } catch (error) {
    if (error instanceof RangeError) throw incompatible("The definition is too complex to check");
    if (!(error instanceof AvroSchemaError)) throw error;
    const kind = error.isParseError ? "SchemaParseException" : "AvroTypeException";
    throw new ServerFailure(ServerError.UnknownError, `org.apache.avro.${kind}: ${error.message}`);
  }
}
