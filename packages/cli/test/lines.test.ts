import { Readable } from "node:stream";
import { expect, it, vi } from "vitest";
import { linesOf } from "../src/messages/lines.ts";

const TEXT = "\ufeffé\r\n\n😀 two\nlast";

it.each([
  ["UTF-8", Buffer.from(TEXT)],
  ["UTF-16LE", Buffer.from(TEXT, "utf16le")],
  ["UTF-16BE", Buffer.from(TEXT, "utf16le").swap16()],
])("splits %s into the same lines wherever a chunk ends", async (_name, bytes) => {
  for (let cut = 1; cut < bytes.length; cut++) {
    const lines: string[] = [];
    for await (const group of linesOf(
      Readable.from([bytes.subarray(0, cut), bytes.subarray(cut)]),
      expect.unreachable,
    )) {
      lines.push(...group.map(String));
    }
    expect(lines).toEqual(["é", "", "😀 two", "last"]);
  }
});

it.each([
  ["one\rtwo\r\rthree\r", ["one", "two", "", "three"], 1],
  ["one\r", ["one"], 0],
  ["one\rtwo\nthree\rfour", ["one\rtwo", "three\rfour"], 0],
  ["\x01binary\rdata", ["\x01binary\rdata"], 0],
])("ends lines at CR only in text without LF: %j", async (text, expected, warnings) => {
  const warn = vi.fn<(cause: string) => void>();
  const lines: string[] = [];
  for await (const group of linesOf([Buffer.from(text)], warn)) lines.push(...group.map(String));
  expect(lines).toEqual(expected);
  expect(warn).toHaveBeenCalledTimes(warnings);
});

it("refuses UTF-16 that ends inside a character", async () => {
  const lines = linesOf([Buffer.from("\ufeffone\n😀", "utf16le").subarray(0, -2)], expect.unreachable);
  expect(String((await lines.next()).value)).toBe("one");
  await expect(lines.next()).rejects.toThrow("the input is not UTF-8 text");
});

it("stops right before a line that is not UTF-8, wherever a chunk ends", async () => {
  const bytes = Buffer.concat([Buffer.from("é\ntwo\n"), Buffer.from("café\nlast\n", "latin1")]);
  for (let cut = 1; cut < bytes.length; cut++) {
    const lines: string[] = [];
    await expect(async () => {
      for await (const group of linesOf([bytes.subarray(0, cut), bytes.subarray(cut)], expect.unreachable))
        lines.push(...group.map(String));
    }).rejects.toThrow("the input is not UTF-8 text");
    expect(lines).toEqual(["é", "two"]);
  }
});
