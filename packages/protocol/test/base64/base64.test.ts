import fc from "fast-check";
import { expect, it } from "vitest";
import { decodeBase64, encodeBase64, fromBase64, toBase64 } from "../../src/base64/base64.ts";
import { fuzzBudget } from "../fuzz-budget.ts";

it("gives the same results with and without Buffer", () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 40 }), (bytes) => {
      const text = Buffer.from(bytes).toString("base64");
      const unpadded = text.replace(/=+$/, "");
      expect(toBase64(bytes)).toBe(text);
      expect(encodeBase64(bytes)).toBe(text);
      expect(fromBase64(text)).toEqual(bytes);
      expect(fromBase64(unpadded)).toEqual(bytes);
      for (const form of [text, unpadded]) expect(decodeBase64(form)).toEqual(bytes);
    }),
    fuzzBudget(),
  );
});

it.each(["a", "a===", "ab=", "abc==", "a b=", "ab\ncd", "ab-_", "=", "a=bc"])("rejects %j", (text) => {
  expect(fromBase64(text)).toBeUndefined();
});

it("encodes only the bytes of a subarray", () => {
  expect(toBase64(Uint8Array.from([1, 2, 3, 4, 5]).subarray(1, 4))).toBe("AgME");
});

it.each(["ŁŁŁŁ", "AAAŁ", "ŁA==", "AAAé", "AA\ud841\udc41"])("rejects the non-ASCII characters in %j", (text) => {
  expect(fromBase64(text)).toBeUndefined();
});
