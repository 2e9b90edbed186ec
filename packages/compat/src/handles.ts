type Holder<N> = Record<symbol, N | undefined>;

/**
 * Links public wrapper objects to their internal state, usually a @pulsewire/client object.
 *
 * Uses a registered symbol instead of private fields. This keeps the classes structurally compatible with the official
 * ones and with users' mocks, and lets objects pass between the ESM and CommonJS builds.
 */
export class Handles<W extends object, N extends object> {
  readonly #name: string;
  readonly #key: symbol;

  /** @param name the wrapper's class name */
  constructor(name: string) {
    this.#name = name;
    this.#key = Symbol.for(`pulsewire.compat.${name}`);
  }

  attach(object: W, native: N): W {
    (object as Holder<N>)[this.#key] = native;
    return object;
  }

  /** Returns undefined for a value that this package did not create. */
  find(value: unknown): N | undefined {
    return typeof value === "object" && value !== null ? (value as Holder<N>)[this.#key] : undefined;
  }

  /** @throws Error if the application constructed the object directly, e.g. with `new Message()` */
  of(object: W): N {
    const native = (object as Holder<N>)[this.#key];
    if (native === undefined) throw new Error(`${this.#name} has not been built`);
    return native;
  }
}
