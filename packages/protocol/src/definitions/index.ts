// Topic definitions, which services and pages share. Browser-safe: imports no Node modules or codecs.

export type { StandardValidator } from "../validation/standard-schema.ts";
export type { FieldSupplier, WhenMissing } from "../validation/when-missing.ts";
export { defineRequest, defineTopic } from "./define.ts";
export type {
  DefinitionOptions,
  FamilyOptions,
  InputOf,
  JsonTopicOptions,
  ReplyOf,
  RequestDefinition,
  RequestOptions,
  SchemaTopicOptions,
  TenantId,
  TopicDefinition,
  TopicFamily,
  TopicPer,
  ValueOf,
} from "./definition.ts";
export { exactDecimals } from "./exact-decimals.ts";
export type { LenientFields } from "./lenient-fields.ts";
