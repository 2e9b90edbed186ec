import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Row } from "../services/contract.ts";

/** Owns the file that the services append their rows to. */
export class Database {
  readonly #folder = mkdtempSync(join(tmpdir(), "pulsewire-deploy-"));
  readonly file = join(this.#folder, "rows.jsonl");
  readonly #descriptor = openSync(this.file, "w+");
  readonly #rows: Row[] = [];
  #partialLine = "";

  /** Returns all rows so far, in the order of their writes. */
  read(): readonly Row[] {
    // Reading from a descriptor continues where the last read ended.
    const lines = (this.#partialLine + readFileSync(this.#descriptor, "utf8")).split("\n");
    this.#partialLine = lines.pop() ?? "";
    for (const line of lines) this.#rows.push(JSON.parse(line) as Row);
    return this.#rows;
  }

  [Symbol.dispose](): void {
    closeSync(this.#descriptor);
    rmSync(this.#folder, { recursive: true });
  }
}
