import type { SchemaInfo } from "@pulsewire/protocol";
import {
  type AvroField,
  type AvroJson,
  type AvroRecord,
  type AvroSchema,
  formatJson,
  isValidDefault,
  StepBudget,
} from "@pulsewire/protocol/internal";
import { avroInfo } from "../avro/avro-info.ts";
import { UniqueNames } from "./unique-names.ts";
import { placeholder } from "./validator-defaults.ts";

/** Returns the declaration of a derived definition. A default that does not fit its type becomes a placeholder. */
export function formatDefinition(root: AvroSchema): SchemaInfo {
  const names = new UniqueNames();
  const defined = new Map<AvroRecord, string>();
  const budget = new StepBudget();

  const defaultOf = ({ schema, default: given }: AvroField): AvroJson | undefined => {
    if (given === undefined || isValidDefault(schema, given, budget)) return given;
    const value = placeholder(schema, [], budget) as AvroJson;
    return isValidDefault(schema, value, budget) ? value : undefined;
  };

  const format = (type: AvroSchema): unknown => {
    if (type.type === "union") return type.types.length === 1 ? type.types.map(format)[0] : type.types.map(format);
    if (type.type === "array") return { type: "array", items: format(type.items), ...type.props };
    if (type.type === "map") return { type: "map", values: format(type.values), ...type.props };
    if (type.type !== "record")
      return Object.keys(type.props).length === 0 ? type.type : { type: type.type, ...type.props };
    if (defined.has(type)) return defined.get(type);
    const name = names.take(type.name);
    defined.set(type, name);
    const fields = type.fields.map((field) => ({
      name: field.name,
      type: format(field.schema),
      default: defaultOf(field),
    }));
    return { type: "record", name, fields, ...type.props };
  };

  const definition = format(root);
  return avroInfo("JSON", formatJson(typeof definition === "string" ? { type: definition } : definition));
}
