import type { KeyValue } from "@pulsewire/protocol";

/** Converts key-value pairs to a record. The last duplicate key wins. */
export function propertiesOf(pairs: readonly KeyValue[] | undefined): Readonly<Record<string, string>> {
  // Use a null prototype because keys are arbitrary.
  const properties = Object.create(null) as Record<string, string>;
  for (const { key, value } of pairs ?? []) properties[key] = value;
  return properties;
}
