import { Writable } from "node:stream";
import { setImmediate as nextTurn } from "node:timers/promises";
import { type Message, MessageId } from "@pulsewire/client";
import type { Response } from "express";
import { expect, it, vi } from "vitest";
import { PullResponse } from "../../src/pull/pull-response.ts";

it("stops encoding a large response when the caller disconnects", async () => {
  const gone = new AbortController();
  const unread = new Writable({ write() {} }).once("close", () => gone.abort());
  const response = Object.assign(unread, { type: () => unread }) as unknown as Response;
  const data = Buffer.alloc(4 * 1024 * 1024);
  const encode = vi.spyOn(data, "toString");
  const pulled = new PullResponse(response, 1, gone.signal);
  pulled.add({ messageId: new MessageId(1, 1, -1), properties: {}, data } as unknown as Message<unknown>);
  pulled.send(() => "id", 60_000);
  await nextTurn();
  expect(encode).toHaveBeenCalled();
  encode.mockClear();
  unread.destroy();
  await nextTurn();
  expect(encode).not.toHaveBeenCalled();
});
