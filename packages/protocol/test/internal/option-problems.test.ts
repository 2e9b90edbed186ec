import { expect, it } from "vitest";
import { formatProblem, invalidOption, unknownOption } from "../../src/internal/index.ts";

it.each(["token", "tls.key", "headers", "userId", "clientSecret", "authentication.basic.users"])(
  "redacts %s",
  (option) => {
    expect(invalidOption(option, "hunter2", "valid").given).toBe("a string of 7 characters");
    expect(invalidOption(option, 1234, "valid").given).toBe("a number");
  },
);

it.each(["port", "keySharedPolicy.mode", "config.authenticationRefreshMs"])("shows the value of %s", (option) => {
  expect(formatProblem(invalidOption(option, -1, "valid"))).toBe(`${option} must be valid, got -1`);
});

it.each([
  ["pulsar+ssl://user:hun/ter@2@host", '"pulsar+ssl://***@host"'],
  ["ws://host/?token=hunter2", '"ws://host/?***"'],
  ["user:hunter2@host", '"***@host"'],
  ["-----BEGIN PRIVATE KEY-----\nhunter2", "a PEM string"],
])("redacts %j in any option", (value, shown) => {
  expect(invalidOption("serviceUrl", value, "valid").given).toBe(shown);
});

it("suggests a known option only if its name is similar", () => {
  expect(formatProblem(unknownOption("tls.", "cret", ["ca", "cert"]))).toBe(
    'unknown option "tls.cret": did you mean "tls.cert"?',
  );
  expect(formatProblem(unknownOption("", "apiKey", ["ca", "cert"]))).toBe('unknown option "apiKey"');
});
