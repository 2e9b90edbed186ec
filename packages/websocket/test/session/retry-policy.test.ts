import { type BackoffOptions, DEFAULT_BACKOFF, SERVER_DENIED } from "@pulsewire/protocol/internal";
import { describe, expect, it } from "vitest";
import { errorClassOfStatus } from "../../src/session/http-status.ts";
import { RetryPolicy } from "../../src/session/retry-policy.ts";

const refusal = (httpStatus: number, message = "no") =>
  new (errorClassOfStatus(httpStatus, "upgrade"))(message, { httpStatus });

function afterReady(kind: "page" | "node" | "stream", backoff: BackoffOptions = DEFAULT_BACKOFF): RetryPolicy {
  const policy = new RetryPolicy({ kind, tokenTries: 2, backoff, random: () => 1 });
  policy.onReady();
  return policy;
}

/** Returns the delays until the policy gives up on a proxy's 404. */
function delaysOn404(policy: RetryPolicy): number[] {
  const [delays, error]: [number[], ReturnType<typeof refusal>] = [[], refusal(404)];
  for (let retry = policy.onFailure(error, true); retry && delays.length < 50_000;) {
    delays.push(retry.delayMs);
    retry = policy.onFailure(error, true);
  }
  return delays;
}

describe.each(["page", "node", "stream"] as const)("the retry policy of the kind %s", (kind) => {
  it("waits five minutes for a proxy, however long the server's own role was denied before", () => {
    const policy = afterReady(kind);
    for (let count = 0; count < 100; count++) expect(policy.onFailure(refusal(403, SERVER_DENIED))).toBeDefined();
    expect(delaysOn404(policy).reduce((sum, ms) => sum + ms) / 60_000).toBeCloseTo(5, 1);
  });

  it("gives up on a proxy if a custom backoff never waits", () => {
    expect(delaysOn404(afterReady(kind, { ...DEFAULT_BACKOFF, policy: () => 0 })).length).toBeLessThan(50_000);
  });

  it("shortens a delay by at most a fifth", () => {
    expect(afterReady(kind).onFailure(refusal(503))?.delayMs).toBe(80);
  });

  it("tries a fresh token again after another failure", () => {
    const policy = afterReady(kind);
    const retries = [401, 503, 401].map((status) => policy.onFailure(refusal(status)));
    expect(retries.map((retry) => retry?.isDenied)).toEqual([false, false, false]);
  });
});

it("ends a stream after five minutes of a proxy that alternates between fatal statuses", () => {
  const policy = afterReady("stream");
  const retries = Array.from({ length: 1000 }, (_, index) => policy.onFailure(refusal(403 + (index % 2)), true));
  expect(retries.at(-1)).toBeUndefined();
});

it("reports refused tokens once in each outage in Node", () => {
  const policy = afterReady("node");
  const isDenied = (status: number) => policy.onFailure(refusal(status))?.isDenied;
  expect([401, 401, 503, 401, 401].map(isDenied)).toEqual([false, true, false, false, false]);
  policy.onReady();
  expect([401, 401].map(isDenied)).toEqual([false, true]);
});

it.each([
  [200, "UNKNOWN_SERVER_ERROR", "CONNECT"],
  [405, "NOT_ALLOWED", "NOT_ALLOWED"],
  [408, "UNKNOWN_SERVER_ERROR", "TIMEOUT"],
  [410, "UNKNOWN_SERVER_ERROR", "NOT_ALLOWED"],
  [500, "UNKNOWN_SERVER_ERROR", "UNKNOWN_SERVER_ERROR"],
  [501, "UNKNOWN_SERVER_ERROR", "NOT_SUPPORTED"],
])("maps status %i to %s for an upgrade, and to %s for a stream", (status, ...codes) => {
  const classes = [errorClassOfStatus(status, "upgrade"), errorClassOfStatus(status, "stream")];
  expect(classes.map((Refusal) => new Refusal("", {}).code)).toEqual(codes);
});
