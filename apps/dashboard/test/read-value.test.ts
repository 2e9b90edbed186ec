import type { Message } from "@pulsewire/websocket";
import { expect, it } from "vitest";
import { readValue } from "../src/read-value.ts";

// A null would throw in the charts' loop, and end the reading of its partition.
it("skips a null message like an invalid one", () => {
  expect(readValue({ value: null } as Message<unknown>)).toBeUndefined();
});
