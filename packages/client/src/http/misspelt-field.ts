// Avro ignores an unknown field and stores the default of a missing one, and no compiler checks an HTTP caller's names.
import { InvalidValueError, isRecord } from "@pulsewire/protocol/internal";

type Path = (string | number)[];

/**
 * @param stored the value as consumers read it
 * @throws InvalidValueError if a record has lost a field of the body, and gained another
 */
export function requireNoMisspeltField(body: unknown, stored: unknown): void {
  const path: Path = [];
  const checkPart = (key: string | number, given: unknown, read: unknown): void => {
    if (typeof given !== "object") return;
    path.push(key);
    check(given, read);
    path.pop();
  };
  const check = (given: unknown, read: unknown): void => {
    if (Array.isArray(given) && Array.isArray(read)) {
      for (let index = 0; index < given.length; index++) checkPart(index, given[index], read[index]);
    }
    if (!isRecord(given) || !isRecord(read) || ArrayBuffer.isView(given) || given instanceof Map) return;
    const names = Object.keys(given);
    const unknown = names.find((name) => !Object.hasOwn(read, name) && given[name] !== undefined);
    const omitted = unknown === undefined ? undefined : Object.keys(read).find((name) => given[name] === undefined);
    if (unknown !== undefined && omitted !== undefined) {
      const message = `unknown field, while "${omitted}" would get its default`;
      throw new InvalidValueError(message, [{ message, path: [...path, unknown] }]);
    }
    for (const name of names) checkPart(name, given[name], read[name]);
  };
  check(body, stored);
}
