// @module-tag quick
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { crc32c } from "../../src/checksum/crc32c.ts";
import { crc32cByTables } from "../../src/checksum/crc32c-table.ts";
import { createCrc32cWasm } from "../../src/checksum/crc32c-wasm.ts";
import { fuzzBudget } from "../fuzz-budget.ts";
import { knownAnswers } from "../vectors/known-answers.ts";

const wasm = createCrc32cWasm();
if (wasm === undefined) throw new Error("WebAssembly is unavailable");

const implementations = { crc32c, "with tables": crc32cByTables, "with WebAssembly": wasm } as const;

function inputOf(answer: (typeof knownAnswers.crc32c)[number]): Uint8Array {
  if (answer.hex !== undefined) return Buffer.from(answer.hex, "hex");
  const factor = Number(/\*(\d+)$/.exec(answer.what)?.[1]);
  return Uint8Array.from({ length: answer.length }, (_, i) => (i * factor) & 255);
}

describe.each(Object.entries(implementations))("CRC-32C %s", (_, implementation) => {
  it.each(knownAnswers.crc32c)("matches the known answer for $what", (answer) => {
    const input = inputOf(answer);
    expect(implementation(input, 0, input.length, 0)).toBe(answer.crc32c_unsigned);
  });

  it("matches a bitwise reference around step boundaries and at odd offsets", () => {
    const buf = Uint8Array.from({ length: 900 }, (_, i) => (i * 31 + (i >> 3)) & 255);
    for (let length = 0; length < 880; length += length < 470 ? 1 : 13) {
      for (const start of [0, 1, 3]) {
        let expected = 0xffffffff;
        for (let i = start; i < start + length; i++) {
          expected ^= buf[i] as number;
          for (let bit = 0; bit < 8; bit++) expected = expected & 1 ? (expected >>> 1) ^ 0x82f63b78 : expected >>> 1;
        }
        expect(implementation(buf, start, start + length, 0)).toBe(~expected >>> 0);
      }
    }
  });

  it("reads only the bytes of a subarray", () => {
    const whole = Uint8Array.from({ length: 3000 }, (_, i) => i & 255);
    const view = whole.subarray(101, 2101);
    expect(implementation(view, 0, view.length, 0)).toBe(implementation(whole, 101, 2101, 0));
  });

  it("continues from a previous checksum", () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 2000 }), fc.nat(2000), (bytes, cut) => {
        const at = Math.min(cut, bytes.length);
        const whole = implementation(bytes, 0, bytes.length, 0);
        expect(implementation(bytes, at, bytes.length, implementation(bytes, 0, at, 0))).toBe(whole);
        expect(whole).toBe(crc32cByTables(bytes, 0, bytes.length, 0));
      }),
      fuzzBudget(),
    );
  });
});

describe("the WebAssembly module", () => {
  it("handles input larger than its memory", () => {
    const input = Uint8Array.from({ length: 300_001 }, (_, i) => (i * 7) & 255);
    expect(wasm(input, 0, input.length, 5)).toBe(crc32cByTables(input, 0, input.length, 5));
  });

  it("does not modify its input, or depend on an earlier one", () => {
    fc.assert(
      fc.property(fc.uint8Array({ minLength: 300, maxLength: 3000, size: "max" }), fc.nat(), (bytes, previous) => {
        const before = bytes.slice();
        expect(wasm(bytes, 0, bytes.length, previous)).toBe(crc32cByTables(before, 0, bytes.length, previous));
        expect(Buffer.compare(bytes, before)).toBe(0);
      }),
      fuzzBudget(),
    );
  });

  it("is skipped when WebAssembly is missing or blocked", () => {
    const kept = Object.getOwnPropertyDescriptor(globalThis, "WebAssembly");
    if (kept === undefined) throw new Error("WebAssembly is unavailable");
    try {
      Object.defineProperty(globalThis, "WebAssembly", { value: undefined, configurable: true });
      expect(createCrc32cWasm()).toBeUndefined();
      const forbids = {
        Module: class {
          constructor() {
            throw new Error("forbidden by policy");
          }
        },
      };
      Object.defineProperty(globalThis, "WebAssembly", { value: forbids, configurable: true });
      expect(createCrc32cWasm()).toBeUndefined();
    } finally {
      Object.defineProperty(globalThis, "WebAssembly", kept);
    }
  });
});
