import { ALLOWANCES, type Allowance } from "./allowances.ts";
import type { Delivered, Ledger } from "./ledger.ts";

const COLUMNS = ["granted", "used", "needed"] as const;
const NAME_WIDTH = 32;

const row = (name: string, cells: readonly (string | number)[]): string =>
  name.padEnd(NAME_WIDTH) + cells.map((cell) => String(cell).padStart(9)).join("");

/** Adds up the allowances of many runs. */
export class Tally {
  readonly #counts = new Map<Allowance, number[]>();
  readonly #repeats = new Map<string, number[]>();

  add({ usage, result }: Ledger): void {
    for (const [name, subjects] of usage) {
      addTo(
        this.#counts,
        name,
        COLUMNS.map((column) => subjects[column].size),
      );
    }
    if (result === undefined || result.delivered.length === 0) return;
    const { kind, delivered } = result;
    const count = (field: keyof Delivered): number => delivered.filter((message) => message[field]).length;
    const atEnd = count("mayStillRepeat");
    const isAll = Number(atEnd === delivered.length);
    addTo(this.#repeats, kind, [delivered.length, count("wasAllowedToRepeat"), count("hasRepeated"), atEnd, isAll, 1]);
  }

  /** Returns a table of the allowances that were granted, and the figures on repeats. */
  toString(): string {
    const rows = (Object.keys(ALLOWANCES) as Allowance[]).flatMap((name) => {
      const counts = this.#counts.get(name);
      return counts === undefined ? [] : `${row(name, counts)}  ${ALLOWANCES[name].kind}`;
    });
    const repeats = [...this.#repeats].map(
      ([kind, [delivered, allowed, repeated, atEnd, all, runs]]) =>
        `${kind}: ${delivered} messages delivered, ${allowed} allowed to repeat, ${repeated} repeated; ` +
        `${atEnd} may repeat at the end, which is every message in ${all} of ${runs} runs`,
    );
    return [row("allowance", COLUMNS), ...rows, ...repeats].join("\n");
  }
}

function addTo<Key>(sums: Map<Key, number[]>, key: Key, counts: readonly number[]): void {
  const before = sums.get(key);
  sums.set(
    key,
    counts.map((count, index) => count + (before?.[index] ?? 0)),
  );
}
