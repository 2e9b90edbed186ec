import { createHmac, getHashes, timingSafeEqual } from "node:crypto";
import type { Request } from "express";
import { checkOptions, type OptionRule, oneOf, required, STRING } from "../options/check-options.ts";

/** Describes how a webhook is signed. */
export interface HmacOptions {
  /** Signature header, e.g. `X-Hub-Signature-256`. */
  readonly header: string;
  /** The shared secret. Pass an array during rotation. */
  readonly secret: string | Uint8Array | readonly (string | Uint8Array)[];
  /** A hash algorithm supported by Node. Default `sha256`. */
  readonly algorithm?: string | undefined;
  /** Signature prefix, e.g. `sha256=`. Default none. */
  readonly prefix?: string | undefined;
  /** Default `hex`. */
  readonly encoding?: "hex" | "base64" | undefined;
}

/** An empty secret would let anyone forge a signature. */
const SECRETS: OptionRule = {
  expected: "a non-empty string or Uint8Array, or an array of them",
  accepts: (value) => {
    const secrets: readonly unknown[] = Array.isArray(value) ? value : [value];
    const isSecret = (each: unknown): boolean => (each instanceof Uint8Array ? each.length > 0 : STRING.accepts(each));
    return secrets.length > 0 && secrets.every(isSecret);
  },
};

/**
 * Creates a `verify` function that checks the body's signature in constant time.
 *
 * @throws InvalidConfigurationError
 */
export function hmac(options: HmacOptions): (request: Request, rawBody: Buffer) => boolean {
  checkOptions("hmac options", options, {
    header: required(STRING),
    secret: required(SECRETS),
    algorithm: oneOf(...getHashes()),
    prefix: STRING,
    encoding: oneOf("hex", "base64"),
  });
  const { header, secret, algorithm = "sha256", prefix = "", encoding = "hex" } = options;
  const secrets = typeof secret === "string" || secret instanceof Uint8Array ? [secret] : secret;
  return (request, rawBody) => {
    const given = Buffer.from(request.get(header) ?? "");
    return secrets.some((each) => {
      const expected = Buffer.from(`${prefix}${createHmac(algorithm, each).update(rawBody).digest(encoding)}`);
      return given.length === expected.length && timingSafeEqual(given, expected);
    });
  };
}
