// Avro ignores an unknown field and stores the default of a missing one, and no compiler checks an HTTP caller's names.
import { InvalidValueError, isRecord } from "@pulsewire/protocol/internal";

type Path = readonly (string | number)[];

/**
 * @param stored the value as consumers read it
 * @throws InvalidValueError if a record has lost a field of the body, and gained another
 */
export function requireNoMisspeltField(body: unknown, stored: unknown, path: Path = []): void {
  if (Array.isArray(body) && Array.isArray(stored)) {
    for (const [index, item] of body.entries()) requireNoMisspeltField(item, stored[index], [...path, index]);
  }
  if (!isRecord(body) || !isRecord(stored) || ArrayBuffer.isView(body) || body instanceof Map) return;
  const names = Object.keys(body).filter((name) => body[name] !== undefined);
  const unknown = names.find((name) => !Object.hasOwn(stored, name));
  const omitted = unknown === undefined ? undefined : Object.keys(stored).find((name) => body[name] === undefined);
  if (unknown !== undefined && omitted !== undefined) {
    const message = `unknown field, while "${omitted}" would get its default`;
    throw new InvalidValueError(message, [{ message, path: [...path, unknown] }]);
  }
  for (const name of names) {
    if (typeof body[name] === "object") requireNoMisspeltField(body[name], stored[name], [...path, name]);
  }
}
