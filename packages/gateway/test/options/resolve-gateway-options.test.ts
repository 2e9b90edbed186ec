import { expect, it } from "vitest";
import type { GatewayClient } from "../../src/clients/gateway-client.ts";
import type { GatewayOptions } from "../../src/options/gateway-options.ts";
import { resolveGatewayOptions } from "../../src/options/resolve-gateway-options.ts";

const client = {} as GatewayClient;

it("defaults to the limits of Pulsar's WebSocket service", () => {
  expect(resolveGatewayOptions({ client, allowTopics: [] })).toMatchObject({
    maxTextFrameSizeBytes: 1_048_576,
    sessionIdleTimeoutMs: 300_000,
    pingIntervalMs: 0,
    maxSessions: 10_000,
  });
});

it("lists every invalid or unknown option", () => {
  const given = { client: 5, maxSessions: 0, pingIntervalMs: 1.5, authorize: "me", authorise: () => {} };
  const wrong = given as unknown as GatewayOptions;
  expect(() => resolveGatewayOptions(wrong)).toThrow(
    expect.objectContaining({
      code: "INVALID_CONFIGURATION",
      problems: ["client", "authorize", "maxSessions", "pingIntervalMs", "allowTopics", "authorise"].map((option) =>
        expect.objectContaining({ option }),
      ),
    }),
  );
});

it("buffers 16 MiB for a session by default", () => {
  expect(resolveGatewayOptions({ client, allowTopics: [] }).maxBufferedBytes).toBe(16 * 1024 ** 2);
});
