import { shown } from "../primitive/primitive-schema.ts";

/** Conversion takes more than linear time. This size holds the largest PostgreSQL numeric. */
const MAX_BYTES = 65_536;

/** The attributes of Avro's type `decimal`. */
export interface DecimalFormat {
  /** Digits in all. */
  readonly precision: number;
  /** Digits behind the point; 0 where absent. */
  readonly scale?: number | undefined;
  /** Bytes, for a decimal that is `fixed`. */
  readonly size?: number | undefined;
}

/** A decimal as text with all its digits, e.g. `-12.50`. @param bytes two's complement, big-endian */
export function decimalToText(bytes: Buffer, { scale = 0 }: DecimalFormat): string {
  if (!Buffer.isBuffer(bytes) || bytes.length > MAX_BYTES)
    throw new RangeError(`expected a decimal of at most ${MAX_BYTES} bytes`);
  const unscaled = bytes.length === 0 ? 0n : BigInt.asIntN(bytes.length * 8, BigInt(`0x${bytes.toString("hex")}`));
  const digits = String(unscaled < 0n ? -unscaled : unscaled).padStart(scale + 1, "0");
  const text = scale === 0 ? digits : `${digits.slice(0, -scale)}.${digits.slice(-scale)}`;
  return unscaled < 0n ? `-${text}` : text;
}

/** The other way. @throws RangeError for what is no decimal, or has more digits than the format holds */
export function textToDecimal(text: string, { precision, scale = 0, size }: DecimalFormat): Buffer {
  const match = typeof text === "string" ? /^(-?)(\d+)(?:\.(\d*))?$/.exec(text) : null;
  const [, sign = "", whole = "", fraction = ""] = match ?? [];
  const digits = `${whole}${fraction.padEnd(scale, "0")}`.replace(/^0+(?=\d)/, "");
  if (match === null || fraction.length > scale || digits.length > precision) {
    throw new RangeError(`expected a decimal of ${precision} digits, ${scale} behind the point, got ${shown(text)}`);
  }
  const unscaled = BigInt(`${sign}${digits}`);
  let length = size ?? 1;
  while (size === undefined && BigInt.asIntN(length * 8, unscaled) !== unscaled) length += 1;
  const hex = BigInt.asUintN(length * 8, unscaled).toString(16);
  return Buffer.from(hex.padStart(length * 2, "0"), "hex");
}
