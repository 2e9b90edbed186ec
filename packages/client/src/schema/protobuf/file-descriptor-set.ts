import type { SchemaInfo } from "@pulsewire/protocol";
import { asBuffer, type DescriptorFields, descriptorFieldsOf, parseDefinitionJson } from "@pulsewire/protocol/internal";
import { InvalidConfigurationError } from "../../errors.ts";
import { textOf } from "../primitive/text-schemas.ts";
import type { ProtobufNativeOptions } from "./protobuf-schema.ts";

// Field numbers from google/protobuf/descriptor.proto.
const FILE = 1;
const NAME = 1;
const FILE_PACKAGE = 2;
const FILE_MESSAGES = 4;
const MESSAGE_NESTED = 3;

/** A parsed PROTOBUF_NATIVE schema definition. */
export interface NativeDefinition {
  readonly fileDescriptorSet: Uint8Array;
  readonly messageType: string;
}

/**
 * Builds the Java client's definition: JSON with the base64 descriptor set, the message name and its file name.
 *
 * @throws InvalidConfigurationError if the set does not contain the message
 */
export function nativeInfo({ fileDescriptorSet, messageType }: ProtobufNativeOptions): SchemaInfo {
  const definition = {
    fileDescriptorSet: Buffer.from(fileDescriptorSet).toString("base64"),
    rootMessageTypeName: messageType,
    rootFileDescriptorName: fileOf(messageType, fileDescriptorSet),
  };
  return {
    name: "",
    type: "PROTOBUF_NATIVE",
    schemaData: Buffer.from(JSON.stringify(definition), "utf8"),
    properties: {},
  };
}

/** The inverse of {@link nativeInfo}. @throws SyntaxError or TypeError for a malformed definition */
export function nativeDefinitionOf({ schemaData }: SchemaInfo): NativeDefinition {
  const definition = parseDefinitionJson(textOf(schemaData)) as { readonly [name: string]: unknown };
  const { fileDescriptorSet, rootMessageTypeName: messageType } = definition;
  if (typeof fileDescriptorSet !== "string" || typeof messageType !== "string") {
    throw new TypeError("the Protobuf definition must have fileDescriptorSet and rootMessageTypeName");
  }
  return { fileDescriptorSet: Buffer.from(fileDescriptorSet, "base64"), messageType };
}

function fileOf(messageType: string, fileDescriptorSet: Uint8Array): string {
  const invalid = (option: string, given: string, expected: string): InvalidConfigurationError =>
    new InvalidConfigurationError("Protobuf schema", [{ option, given, expected }]);
  try {
    for (const file of partsOf(descriptorFieldsOf(asBuffer(fileDescriptorSet)), FILE)) {
      const fields = descriptorFieldsOf(file);
      const packageName = nameIn(fields, FILE_PACKAGE);
      const messages = messagesOf(fields, FILE_MESSAGES, packageName === "" ? "" : `${packageName}.`);
      if (messages.includes(messageType)) return nameIn(fields, NAME);
    }
  } catch {
    throw invalid("fileDescriptorSet", `${fileDescriptorSet.length} malformed bytes`, "a FileDescriptorSet");
  }
  throw invalid("messageType", JSON.stringify(messageType), "the full name of a message in the fileDescriptorSet");
}

function messagesOf(fields: DescriptorFields, number: number, prefix: string): string[] {
  return partsOf(fields, number).flatMap((bytes) => {
    const message = descriptorFieldsOf(bytes);
    const name = `${prefix}${nameIn(message, NAME)}`;
    return [name, ...messagesOf(message, MESSAGE_NESTED, `${name}.`)];
  });
}

function partsOf(fields: DescriptorFields, number: number): readonly Buffer[] {
  return fields.get(number) ?? [];
}

function nameIn(fields: DescriptorFields, number: number): string {
  const [name] = partsOf(fields, number);
  return name === undefined ? "" : textOf(name);
}
