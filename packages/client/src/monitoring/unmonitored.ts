/** A registered symbol, because the resource may come from another copy of this package. */
export const UNMONITORED: unique symbol = Symbol.for("pulsewire.unmonitored");

/** Hides a producer or consumer from the probes. Use it where a caller chooses the topic or subscription. */
export function unmonitored<T>(resource: T): T {
  Reflect.defineProperty(Object(resource), UNMONITORED, { value: true });
  return resource;
}
