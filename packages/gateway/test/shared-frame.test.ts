import { createRequire } from "node:module";
import { expect, it } from "vitest";
import { SharedFrame } from "../src/peer/shared-frame.ts";

const { Sender } = createRequire(import.meta.url)("ws") as {
  Sender: { frame(data: Buffer, options: object): Buffer[] };
};

it.each([3, 125, 126, 65_535, 65_536])("frames a text of %i bytes as ws does", (bytes) => {
  const text = "€".padEnd(bytes - 2, "x");
  const frame = new SharedFrame(text);
  const expected = Buffer.concat(Sender.frame(Buffer.from(text), { fin: true, opcode: 1 }));
  expect(frame.bytes.equals(expected)).toBe(true);
  expect(frame.payload.toString()).toBe(text);
});
