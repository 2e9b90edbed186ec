import { HELPERS, type HelperName, helperSources } from "./helpers.ts";
import { Names } from "./source-text.ts";

/** Collects the declarations of a generated file. */
export class SourceFile {
  readonly names: Names = new Names([...Object.keys(HELPERS), "exactDecimals"]);
  readonly helpers: Set<HelperName> = new Set();
  /** The number of fields that are marked as unconfirmed. */
  unconfirmed = 0;
  hasExactDecimals = false;
  readonly #types: (readonly string[])[] = [];
  readonly #definitions: (readonly string[])[] = [];

  declare(lines: readonly string[]): void {
    this.#types.push(lines);
  }

  /** Adds an Avro definition. Those come after the types, which people read more often. */
  pin(lines: readonly string[]): void {
    this.#definitions.push(lines);
  }

  /** Returns the declarations, each as its lines. */
  get blocks(): (readonly string[])[] {
    return [...helperSources(this.helpers), ...this.#types, ...this.#definitions];
  }
}
