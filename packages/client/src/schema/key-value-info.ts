import type { KeyValueEncodingType, SchemaInfo } from "@pulsewire/protocol";
import {
  isSameDefinition,
  type KeyValueSchema,
  packKeyValueSchema,
  unpackKeyValue,
  unpackKeyValueSchema,
} from "@pulsewire/protocol/internal";
import { isSameSchema } from "./is-registered.ts";
import { inHalf } from "./key-value-issues.ts";
import { primitiveInfo } from "./primitive/primitive-schema.ts";
import { bytes } from "./primitive/text-schemas.ts";
import type { InfoWithFallback } from "./schema-adapter.ts";
import {
  adapterOf,
  alignWith,
  type Fit,
  matches,
  ofOtherType,
  type PayloadCheck,
  withAdapter,
} from "./schema-adapter.ts";

/** The schema that the Java client registers for a raw key or value. */
const BYTES: SchemaInfo = primitiveInfo("NONE", "Bytes");

/** Returns the declaration of a key or a value. */
export function halfInfo(half: { readonly info: SchemaInfo | undefined }): SchemaInfo {
  const readsAnyType = half === bytes || half.info?.type === "AUTO_CONSUME";
  if (half.info !== undefined && !readsAnyType) return half.info;
  const info = half.info ?? BYTES;
  return withAdapter(info, {
    matches: (registered) => isSameDefinition(info, registered),
    alignWith: () => info,
    // `Schema.json()` is still refused on an Avro topic, where every message would fail.
    completeWith: (registered) => (readsAnyType || ["JSON", "STRING"].includes(registered.type) ? registered : info),
  });
}

/** Returns the declaration of a pair, which adapts to a topic as its halves do. */
export function keyValueInfo(
  key: InfoWithFallback,
  value: InfoWithFallback,
  encodingType: KeyValueEncodingType,
): InfoWithFallback {
  const packed = packKeyValueSchema({ key, value, encodingType });
  const info =
    key.fallback === undefined && value.fallback === undefined
      ? packed
      : { ...packed, fallback: keyValueInfo(key.fallback ?? key, value.fallback ?? value, encodingType) };
  const adapters = [key, value].flatMap((half) => adapterOf(half) ?? []);
  if (adapters.length === 0) return info;
  const onHalves = (adapt: typeof alignWith) => (registered: SchemaInfo) => {
    const other = halvesOf(registered);
    return other === undefined ? info : keyValueInfo(adapt(key, other.key), adapt(value, other.value), encodingType);
  };
  return withAdapter(info, {
    matches: (registered, likeness) => {
      const other = halvesOf(registered);
      return (
        other?.encodingType === encodingType &&
        matches(key, other.key, likeness) &&
        matches(value, other.value, likeness)
      );
    },
    releasedForm: adapters.some(({ releasedForm }) => releasedForm !== undefined)
      ? packKeyValueSchema({
          key: adapterOf(key)?.releasedForm ?? key,
          value: adapterOf(value)?.releasedForm ?? value,
          encodingType,
        })
      : undefined,
    alignWith: onHalves(alignWith),
    fitTo: (registered, check) => {
      const other = halvesOf(registered);
      if (other === undefined) return undefined;
      const fit = (half: SchemaInfo, counterpart: SchemaInfo): Fit =>
        adapterOf(half)?.fitTo?.(counterpart, check) ?? { forms: () => [half] };
      const [keys, values] = [fit(key, other.key), fit(value, other.value)];
      if (keys.refusal !== undefined) return keys;
      if (values.refusal !== undefined) return values;
      return {
        forms: () =>
          keys.forms().flatMap((key) => values.forms().map((value) => keyValueInfo(key, value, encodingType))),
        doubt: keys.doubt ?? values.doubt,
      };
    },
    join: (registered) => {
      const other = halvesOf(registered);
      if (other === undefined) return ofOtherType(info, registered);
      const keys = adapterOf(key)?.join?.(other.key);
      const values = adapterOf(value)?.join?.(other.value);
      if ((keys ?? values) === undefined) return undefined;
      const keep = (own: SchemaInfo, stored: SchemaInfo): boolean =>
        isSameSchema(own, stored) || matches(own, stored, "shape") || matches(own, stored, "avro");
      const halves = {
        key: keys || keep(key, other.key) ? other.key : key,
        value: values || keep(value, other.value) ? other.value : value,
      };
      const isStored = halves.key === other.key && halves.value === other.value && encodingType === other.encodingType;
      return {
        form: isStored ? registered : packKeyValueSchema({ ...halves, encodingType }),
        check: (keys?.check ?? values?.check) && pairCheck(keys?.check, values?.check, encodingType),
        misfit: values?.misfit?.kind === "never" ? values.misfit : (keys?.misfit ?? values?.misfit),
      };
    },
    completeWith: adapters.some(({ completeWith }) => completeWith !== undefined)
      ? onHalves((half, registered) => adapterOf(half)?.completeWith?.(registered) ?? half)
      : undefined,
  });
}

function pairCheck(
  checkKey: PayloadCheck | undefined,
  checkValue: PayloadCheck | undefined,
  encodingType: KeyValueEncodingType,
): PayloadCheck {
  return (payload, messageKey) => {
    const { key, value } =
      encodingType === "SEPARATED"
        ? { key: messageKey === undefined ? null : Buffer.from(messageKey, "base64"), value: payload }
        : payload === null
          ? { key: null, value: null }
          : unpackKeyValue(payload);
    inHalf("key", () => checkKey?.(key));
    inHalf("value", () => checkValue?.(value));
  };
}

function halvesOf(info: SchemaInfo): KeyValueSchema | undefined {
  return info.type === "KEY_VALUE" ? unpackKeyValueSchema(info) : undefined;
}
