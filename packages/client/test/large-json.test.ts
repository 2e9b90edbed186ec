// @module-tag long
import { maxDecodedBytes } from "@pulsewire/protocol/internal";
import { expect, it, vi } from "vitest";
import { publicationOf } from "../src/consumer/dead-letter/publication.ts";
import { parseCrashRecord } from "../src/handling/rules/crashes/crash-records.ts";
import { reasonIn } from "../src/lookup/http-responses.ts";
import type { Message } from "../src/message.ts";
import { PUBLICATION_PROPERTY } from "../src/message-identity.ts";

const retryWith = (text: string) =>
  ({ topic: "t", properties: { [PUBLICATION_PROPERTY]: text } }) as unknown as Message<unknown>;

it.each<[string, (text: string) => unknown]>([
  ["a retry's property", (text) => publicationOf(retryWith(text))],
  ["a crash record", parseCrashRecord],
  ["an HTTP error", reasonIn],
])("does not parse %s that exceeds the memory limit", (_, read) => {
  const text = `[${"{},".repeat(maxDecodedBytes() / 80)}0]`;
  using parse = vi.spyOn(JSON, "parse").mockReturnValue({});
  read(text);
  expect(parse.mock.calls.length).toBe(0);
});
