import { invalidOption, isRecord, type OptionProblem, unknownOption } from "@pulsewire/protocol/internal";

/** Checks values one by one, because handler options are merged from several sources before they are validated. */
export interface Check {
  /** Records a problem if the option is invalid. */
  (isValid: boolean, option: string, given: unknown, expected: string): void;
  unknown(prefix: string, name: string, names: object): void;
}

/** @param where prefix for option names, e.g. `orders: ` */
export function checkInto(problems: OptionProblem[], where: string = ""): Check {
  const add = (problem: OptionProblem): void => void problems.push({ ...problem, option: where + problem.option });
  const check: Check = (isValid, option, given, expected) => {
    if (!isValid) add(invalidOption(option, given, expected));
  };
  check.unknown = (prefix, name, names) => add(unknownOption(prefix, name, Object.keys(names)));
  return check;
}

/** A record, so that the compiler checks that every option is listed. */
export type OptionNames<T> = Readonly<Record<keyof T, true>>;

export function unknownOptions(options: object, names: object): string[] {
  return Object.entries(options).flatMap(([name, value]) => (value === undefined || name in names ? [] : [name]));
}

/** Options of Nest's built-in transports. They do not apply here, because payloads have no envelope. */
const SERIALIZERS: readonly string[] = ["serializer", "deserializer"];

/** Rejects unknown options. The compiler cannot, because Nest leaves a custom client's options untyped. */
export function checkTopLevelNames(check: Check, options: object, names: object): void {
  for (const name of unknownOptions(options, names)) {
    if (SERIALIZERS.includes(name)) check(false, name, Reflect.get(options, name), "omitted (use a schema instead)");
    else check.unknown("", name, names);
  }
}

/** Checks that the option `prefix` is an object with no unknown keys. */
export function checkNames(check: Check, prefix: string, options: unknown, names: object): void {
  check(isRecord(options), prefix, options, "an object");
  if (!isRecord(options)) return;
  for (const name of unknownOptions(options, names)) check.unknown(`${prefix}.`, name, names);
}
