import { expect, it } from "vitest";
import { allowedReplyMs } from "../src/internal/allowed-reply.ts";

it.each([
  { connectMs: 40, sendTimeoutMs: 30_000, allowedMs: 10_040 },
  { connectMs: 8000, sendTimeoutMs: 5000, allowedMs: 2500 },
  { connectMs: 40, sendTimeoutMs: 0, allowedMs: Number.POSITIVE_INFINITY },
])("allows $allowedMs ms with a timeout of $sendTimeoutMs ms and $connectMs ms to connect", (row) => {
  expect(allowedReplyMs(row.connectMs, row.sendTimeoutMs)).toBe(row.allowedMs);
});
