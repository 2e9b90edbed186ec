import type { Message } from "@pulsewire/client";
import {
  type DefinitionParts,
  decodeJsonText,
  fillMissing,
  jsonFor,
  parseJson,
  restoreScalars,
} from "@pulsewire/protocol/internal";
import { Gap } from "../positions/gaps.ts";
import { payloadData } from "./event-data.ts";

/** Returns a view of a message whose `value` is the stored JSON. Reading `value` throws if there is none. */
export function unvalidated(message: Message<unknown>, definition: DefinitionParts): Message<unknown> {
  let value: unknown;
  return new Proxy(message, {
    get(target, name) {
      if (name !== "value") return Reflect.get(target, name);
      value ??= storedValue(target, definition);
      return value;
    },
  });
}

function storedValue(message: Message<unknown>, { validator, whenMissing }: DefinitionParts): unknown {
  const data = payloadData(message);
  if (data instanceof Gap) throw new RangeError(data.detail);
  const json = decodeJsonText(data);
  const value = fillMissing(parseJson(validator ? jsonFor(validator, json) : json, "unsafe"), whenMissing);
  return validator ? restoreScalars({ validator }, value) : value;
}
