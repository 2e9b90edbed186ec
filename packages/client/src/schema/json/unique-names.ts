import { AVRO_PRIMITIVES } from "@pulsewire/protocol/internal";

/** Names the records of one Avro definition. */
export class UniqueNames {
  /** Each name that is taken, with the last number that was appended to it. */
  readonly #taken: Map<string, number>;

  constructor(taken: readonly string[] = []) {
    this.#taken = new Map([...AVRO_PRIMITIVES, ...taken].map((name) => [name, 1]));
  }

  take(wanted: string): string {
    let name = wanted;
    let number = this.#taken.get(wanted) ?? 1;
    while (this.#taken.has(name)) name = `${wanted}_${++number}`;
    this.#taken.set(name, 1).set(wanted, number);
    return name;
  }
}
