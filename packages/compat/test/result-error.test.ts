import { ConnectError, TimeoutError } from "@pulsewire/client";
import { expect, it } from "vitest";
import { Client } from "../src/index.ts";
import { failedTo, toResultError } from "../src/result-error.ts";

it("uses the official message and preserves the cause", () => {
  const cause = new TimeoutError("timed out waiting for a message");
  expect(toResultError("receive message", cause)).toMatchObject({
    message: "Failed to receive message: TimeOut",
    name: "Error",
    result: "TimeOut",
    code: "TIMEOUT",
    retryable: true,
    cause,
  });
  expect(toResultError("x", new ConnectError("away"))).toMatchObject({ message: "Failed to x: ConnectError" });
});

it("rethrows other errors unchanged", () => {
  const error = new RangeError("mine");
  expect(() => failedTo("x")(error)).toThrow(error);
});

it("reports TimeOut when the broker is unreachable", async () => {
  const client = new Client({ serviceUrl: "pulsar://127.0.0.1:1", operationTimeoutSeconds: 1 });
  const creating = client.createProducer({ topic: "t" });
  await expect(creating).rejects.toMatchObject({ message: "Failed to create producer: TimeOut", code: "CONNECT" });
  await client.close();
});
