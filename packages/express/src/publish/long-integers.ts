import { mayBeRounded } from "@pulsewire/client/internal";
import { isContainer } from "@pulsewire/protocol/internal";

/**
 * Turns each integer beyond 2^53 into a bigint, as a definition's parser does. `losslessJson()` leaves one a number if
 * that prints the same digits, but `BigInt()` would give it others. Copies only the containers that change.
 */
export function withBigints(value: unknown): unknown {
  if (mayBeRounded(value)) return BigInt(`${value}`);
  if (!isContainer(value) || ArrayBuffer.isView(value)) return value;
  let copy: Record<string, unknown> | undefined;
  for (const key of Object.keys(value)) {
    const part = withBigints(value[key]);
    if (Object.is(part, value[key])) continue;
    copy ??= Array.isArray(value) ? Object([...value]) : { ...value };
    Object(copy)[key] = part;
  }
  return copy ?? value;
}
