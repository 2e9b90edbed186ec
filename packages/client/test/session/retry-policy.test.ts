import { ServerError } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { fromServerError } from "../../src/connection/server-errors.ts";
import { TlsError } from "../../src/errors.ts";
import { isFinal } from "../../src/session/retry-policy.ts";

type Name = keyof typeof ServerError;

const FINAL: readonly Name[] = [
  "TopicNotFound",
  "InvalidTopicName",
  "TransactionConflict",
  "ProducerFenced",
  "TopicTerminatedError",
];
const FINAL_AT_FIRST: readonly Name[] = [
  "ProducerBusy",
  "ConsumerBusy",
  "AuthenticationError",
  "AuthorizationError",
  "IncompatibleSchema",
  "SubscriptionNotFound",
  "NotAllowedError",
  "ConsumerAssignError",
];
const RETRIED: readonly Name[] = [
  "ServiceNotReady",
  "MetadataError",
  "PersistenceError",
  "TooManyRequests",
  "UnknownError",
  "ProducerBlockedQuotaExceededError",
  "ProducerBlockedQuotaExceededException",
];

it.each([
  ...FINAL.map((name) => ({ name, first: true, later: true })),
  ...FINAL_AT_FIRST.map((name) => ({ name, first: true, later: false })),
  ...RETRIED.map((name) => ({ name, first: false, later: false })),
])("$name is final on the first attach: $first, on a reconnect: $later", ({ name, first, later }) => {
  const error = fromServerError(ServerError[name], "");
  expect([isFinal(error, true), isFinal(error, false)]).toEqual([first, later]);
});

it("retries a TLS error only on a reconnect", () => {
  const error = new TlsError("the certificate has expired");
  expect([isFinal(error, true), isFinal(error, false)]).toEqual([true, false]);
});

it("treats errors other than PulsarError as final", () => {
  expect(isFinal(new TypeError("x"), false)).toBe(true);
});
