import {
  type DescriptorFields,
  descriptorFieldsOf,
  parseDefinitionJson,
  StepBudget,
} from "@pulsewire/protocol/internal";

const FILE = 1;
const FILE_NAME = 1;
const FILE_PACKAGE = 2;
const FILE_DEPENDENCY = 3;
const FILE_MESSAGE = 4;
const MESSAGE_NAME = 1;
const MESSAGE_NESTED = 3;

/** Matching the package against the name takes quadratic time. */
const MAX_NAME_LENGTH = 1000;
const NONE: readonly Buffer[] = [];

/**
 * Returns the full name of a PROTOBUF_NATIVE schema's root message. The schema is JSON containing a base64
 * FileDescriptorSet and the names of the root file and message.
 *
 * @throws Error if the schema is incomplete or malformed
 */
export function protobufRootMessage(schemaData: Uint8Array): string {
  const json = parseDefinitionJson(Buffer.from(schemaData).toString("utf8"));
  const setText = textOf(json, "fileDescriptorSet");
  const rootFile = textOf(json, "rootFileDescriptorName");
  const rootMessage = textOf(json, "rootMessageTypeName");
  if (rootMessage.length > MAX_NAME_LENGTH) throw new Error("rootMessageTypeName is too long");
  const budget = new StepBudget();
  const files = new Map<string, DescriptorFields>();
  for (const bytes of descriptorFieldsOf(Buffer.from(setText, "base64"), budget).get(FILE) ?? NONE) {
    const file = descriptorFieldsOf(bytes, budget);
    files.set(text(file, FILE_NAME), file);
  }
  const file = requireFile(files, rootFile);
  const packageName = text(file, FILE_PACKAGE);
  if (packageName.length > MAX_NAME_LENGTH) throw new Error("the package name is too long");
  // Match Pulsar's quirks: dots in the package match any character, and the first remaining dot is removed.
  const inPackage = new RegExp(packageName.replace(/[^\w.]/g, "\\$&"));
  const path = rootMessage.replace(inPackage, "").replace(".", "").split(".");
  let messages = file.get(FILE_MESSAGE) ?? NONE;
  for (const name of path) {
    const message = messages
      .map((bytes) => descriptorFieldsOf(bytes, budget))
      .find((fields) => text(fields, MESSAGE_NAME) === name);
    if (message === undefined) throw new Error(`'${rootFile}' has no message '${path.join(".")}'`);
    messages = message.get(MESSAGE_NESTED) ?? NONE;
  }
  return [...(packageName === "" ? [] : [packageName]), ...path].join(".");
}

/** Returns the file after checking that it and its transitive dependencies are present. */
function requireFile(files: ReadonlyMap<string, DescriptorFields>, root: string): DescriptorFields {
  const seen = new Set([root]);
  for (const name of seen) {
    const file = files.get(name);
    if (file === undefined) throw new Error(`'${root}' can't resolve dependency '${name}'`);
    for (const dependency of file.get(FILE_DEPENDENCY) ?? NONE) seen.add(dependency.toString("utf8"));
  }
  return files.get(root) as DescriptorFields;
}

function textOf(json: unknown, key: string): string {
  const value = typeof json === "object" && json !== null ? (json as Record<string, unknown>)[key] : undefined;
  if (typeof value !== "string") throw new Error(`${key} must be a string`);
  return value;
}

function text(fields: DescriptorFields, number: number): string {
  return fields.get(number)?.at(-1)?.toString("utf8") ?? "";
}
