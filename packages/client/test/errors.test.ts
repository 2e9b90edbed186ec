import { ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { fromServerError } from "../src/connection/server-errors.ts";
import * as errors from "../src/errors.ts";

const { PulsarError } = errors;
const classes = Object.entries(errors).filter(([name, value]) => typeof value === "function" && name !== "PulsarError");

it("gives each class a unique name and code", () => {
  const made = classes.map(([name, Class]) => {
    const error = new (Class as new (message: string, rest?: unknown) => errors.PulsarError)("x", []);
    expect(error.name).toBe(name);
    expect(PulsarError.isPulsarError(error)).toBe(true);
    return error.code;
  });
  expect(new Set(made).size).toBe(made.length);
});

it("recognises errors from another copy of the package, but not other values", () => {
  const foreign = Object.create({ [Symbol.for("pulsewire.PulsarError")]: true });
  expect(PulsarError.isPulsarError(foreign)).toBe(true);
  expect([new Error("x"), null, undefined, "TIMEOUT", {}].some((value) => PulsarError.isPulsarError(value))).toBe(
    false,
  );
});

describe("fromServerError", () => {
  it.each([
    ['Namespace "a/b" not found', "SERVICE_NOT_READY"],
    ["Topic persistent://a/b/c not found", "TOPIC_NOT_FOUND"],
    ["Invalid topic name: topic://a/b/c", "INVALID_TOPIC_NAME"],
  ])("unwraps %s from the text of Pulsar's proxy", (message, code) => {
    const serverMessage = `{"errorMsg":"${message}","reqId":7, "remote":"/10.0.0.1:6650", "local":"/10.0.0.2:4000"}`;
    expect(fromServerError(ServerError.ServiceNotReady, serverMessage)).toMatchObject({ code, message, serverMessage });
  });

  it.each(["TopicNotFound", "ServiceNotReady"] as const)(
    "names a missing topic that the proxy reports as %s",
    (name) => {
      const error = fromServerError(ServerError[name], '{"errorMsg":"","reqId":7, "remote":"/a:1", "local":"/b:2"}');
      expect(error).toMatchObject({ code: "TOPIC_NOT_FOUND", message: "TopicNotFound" });
    },
  );

  it.each(Object.entries(ServerError))("returns a typed error for %s", (name, code) => {
    const cause = new Error("below");
    const error = fromServerError(code, "why", { topic: "t", consumerName: "c", cause });
    expect(error).toMatchObject({
      message: name === "IncompatibleSchema" ? expect.stringMatching(/^why \(topic "t"\); \w/) : 'why (topic "t")',
      serverMessage: "why",
      serverError: name,
      topic: "t",
      consumerName: "c",
      cause,
    });
    expect(error.code === "UNKNOWN_SERVER_ERROR").toBe(name === "UnknownError");
  });

  it("falls back to the error name when the message is empty", () => {
    expect(fromServerError(ServerError.ServiceNotReady, "").message).toBe("ServiceNotReady");
    expect(fromServerError(1234, undefined)).toMatchObject({ code: "UNKNOWN_SERVER_ERROR", retryable: true });
  });
});

it("lists every bad option in the message", () => {
  const error = new errors.InvalidConfigurationError("client options", [
    { option: "a", given: "1", expected: "an integer of at least 2" },
    { option: "b.c", given: "null", expected: "a string" },
  ]);
  expect(error.message).toBe(
    "invalid client options: a must be an integer of at least 2, got 1; b.c must be a string, got null",
  );
});
