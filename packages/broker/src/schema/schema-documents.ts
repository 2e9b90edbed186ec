import { type SchemaInfo, TopicName } from "@pulsewire/protocol";
import { isSchemaType } from "@pulsewire/protocol/internal";
import { readObject } from "../catalog/metadata-paths.ts";
import type { MetadataStore } from "../storage/storage.ts";

export interface StoredSchema {
  /** Starts at 0. */
  readonly version: number;
  readonly schema: SchemaInfo;
  readonly timestampMs: number;
  readonly isDeleted: boolean;
  readonly user: string;
}

/** Returns the storage key `tenant/namespace/topic`, which all partitions share. */
export function schemaIdOf(topic: string): string {
  const { namespace, localName } = TopicName.parse(topic).partitionedTopic;
  return `${namespace.toString()}/${localName}`;
}

/** The folder holds one document per version. */
function folderOf(schemaId: string): string {
  return `/schemas/${encodeURIComponent(schemaId)}`;
}

/** All versions, tombstones included, oldest first. */
export function readSchemas(metadata: MetadataStore, schemaId: string): StoredSchema[] {
  const folder = folderOf(schemaId);
  return metadata
    .list(folder)
    .flatMap((path) => readSchema(metadata, path, Number(path.slice(folder.length + 1)), schemaId))
    .sort((a, b) => a.version - b.version);
}

function readSchema(metadata: MetadataStore, path: string, version: number, name: string): StoredSchema[] {
  const document = readObject(metadata, path);
  if (document === undefined || !Number.isSafeInteger(version)) return [];
  const { type, data, properties, timestampMs, isDeleted, user } = document;
  if (typeof type !== "string" || !isSchemaType(type) || typeof data !== "string") return [];
  const schema: SchemaInfo = {
    name,
    type,
    schemaData: Buffer.from(data, "base64"),
    properties: typeof properties === "object" ? (properties as Readonly<Record<string, string>>) : {},
  };
  return [
    {
      version,
      schema,
      timestampMs: typeof timestampMs === "number" ? timestampMs : 0,
      isDeleted: isDeleted === true,
      user: typeof user === "string" ? user : "",
    },
  ];
}

export function putSchema(metadata: MetadataStore, schemaId: string, stored: StoredSchema): void {
  const { type, schemaData, properties } = stored.schema;
  metadata.put(`${folderOf(schemaId)}/${stored.version}`, {
    type,
    data: Buffer.from(schemaData).toString("base64"),
    properties: { ...properties },
    timestampMs: stored.timestampMs,
    isDeleted: stored.isDeleted,
    user: stored.user,
  });
}

export function deleteSchemas(metadata: MetadataStore, schemaId: string): void {
  for (const path of metadata.list(folderOf(schemaId))) metadata.delete(path);
}
