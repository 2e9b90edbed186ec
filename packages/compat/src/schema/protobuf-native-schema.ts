import { Schema } from "@pulsewire/client";
import protobuf from "protobufjs";
import descriptor from "protobufjs/ext/descriptor.js";
import type { SchemaInfo } from "./schema-info.ts";

/** Options for {@link createSchemaInfoFromRoot}. */
export interface CreateSchemaInfoFromRootOptions {
  /** A root from any installed copy of protobufjs. It is not modified. */
  root: object;
  /** Full name of the message, e.g. `shop.Order`. */
  rootMessageTypeName: string;
  /** Name of the file that defines the message, e.g. `order.proto`. */
  rootFileDescriptorName: string;
  schemaType?: "ProtobufNative" | undefined;
  /** `proto3`, the default, or `proto2`. */
  syntax?: string | undefined;
  /** Schema name. Defaults to `rootMessageTypeName`. */
  name?: string | undefined;
  properties?: Record<string, string> | undefined;
}

/** Creates a root from the output of `pbjs -t json`. */
export function createRootFromJson(rootJson: Record<string, unknown>): protobuf.Root {
  return protobuf.Root.fromJSON(rootJson);
}

/**
 * Builds the `schema` option for a Protobuf message type.
 *
 * @throws Error if the root has no such type or a required option is missing
 */
export function createSchemaInfoFromRoot(options: CreateSchemaInfoFromRootOptions): SchemaInfo {
  const { root: given, rootMessageTypeName, rootFileDescriptorName, schemaType = "ProtobufNative" } = options;
  for (const name of ["root", "rootMessageTypeName", "rootFileDescriptorName"] as const) {
    if (!options[name]) throw new Error(`${name} is required`);
  }
  // Clone the root: only our copy of protobufjs has the descriptor extension, and `filename` is modified below.
  const root = protobuf.Root.fromJSON((given as protobuf.Root).toJSON());
  const type = root.lookupType(rootMessageTypeName.replace(/^\./, ""));
  const messageType = type.fullName.replace(/^\./, "");
  const file = root.lookup(messageType.split(".").slice(0, -1)) ?? root;
  file.filename = rootFileDescriptorName;
  root.resolveAll();
  const fileDescriptorSet = descriptor.FileDescriptorSet.encode(root.toDescriptor(options.syntax ?? "proto3")).finish();
  const { info } = Schema.protobufNative(type, { fileDescriptorSet, messageType });
  return {
    schemaType,
    name: options.name ?? rootMessageTypeName,
    schema: Buffer.from(info?.schemaData ?? []).toString("utf8"),
    properties: options.properties ?? {},
  };
}
