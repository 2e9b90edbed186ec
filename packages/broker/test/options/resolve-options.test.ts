import { ManualClock } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { BrokerError } from "../../src/errors.ts";
import { DEFAULT_BROKER_CONFIG } from "../../src/options/broker-config.ts";
import type { BrokerOptions } from "../../src/options/broker-options.ts";
import { resolveOptions } from "../../src/options/resolve-options.ts";

function problemsOf(options: unknown): string {
  try {
    resolveOptions(options as BrokerOptions);
  } catch (error) {
    if (BrokerError.is(error) && error.code === "INVALID_OPTIONS") return error.message;
    throw error;
  }
  throw new Error("the options were accepted");
}

it("defaults to localhost, free ports and limited in-memory storage", () => {
  const resolved = resolveOptions({});
  expect(resolved).toMatchObject({
    host: "127.0.0.1",
    advertisedAddress: "127.0.0.1",
    port: 0,
    webServicePort: 0,
    tls: undefined,
    authentication: undefined,
    authorization: undefined,
    dataDir: undefined,
    fsync: true,
    maxMemoryBytes: 512 * 1024 * 1024,
  });
  expect(resolved.config).toEqual(DEFAULT_BROKER_CONFIG);
  expect(Object.isFrozen(resolved)).toBe(true);
});

it("has no default size limit with a data directory", () => {
  expect(resolveOptions({ dataDir: "data" }).maxMemoryBytes).toBe(Number.POSITIVE_INFINITY);
  expect(resolveOptions({ dataDir: "data", maxMemoryBytes: 2 ** 21 }).maxMemoryBytes).toBe(2 ** 21);
});

it("advertises localhost when listening on all interfaces", () => {
  expect(resolveOptions({ host: "0.0.0.0" }).advertisedAddress).toBe("localhost");
  expect(resolveOptions({ host: "::", advertisedAddress: "broker.local" }).advertisedAddress).toBe("broker.local");
});

it("merges settings with the defaults", () => {
  const { config } = resolveOptions({ config: { deduplicationEnabled: true, activeConsumerFailoverDelayMs: 0 } });
  expect(config).toEqual({
    ...DEFAULT_BROKER_CONFIG,
    deduplicationEnabled: true,
    activeConsumerFailoverDelayMs: 0,
  });
  expect(Object.isFrozen(config)).toBe(true);
});

it("uses the given clock and logger, and ignores logger exceptions", () => {
  const clock = new ManualClock();
  const lines: string[] = [];
  const logger = {
    debug: () => {},
    info: (line: string) => void lines.push(line),
    warn: () => {},
    error: () => {
      throw new Error("no");
    },
  };
  const resolved = resolveOptions({ clock, logger });
  expect(resolved.clock).toBe(clock);
  resolved.logger.info("hello");
  resolved.logger.error("oops");
  expect(lines).toEqual(["hello"]);
});

it("lists every problem at once", () => {
  const message = problemsOf({
    port: 70_000,
    host: "pulsar://localhost",
    maxMemoryBytes: 5,
    fsync: "yes",
    clock: {},
    config: { clusterName: "", maxConnections: 0, schemaCompatibilityStrategy: "SOMETIMES" },
    tls: { cert: "c" },
  });
  for (const part of [
    "port must be an integer from 0 to 65535, got 70000",
    'host must be a host name or IP address without a scheme or port, got "pulsar://localhost"',
    "maxMemoryBytes must be an integer of at least 1048576, got 5",
    'fsync must be true or false, got "yes"',
    "clock must be an object with now",
    'config.clusterName must be a non-empty string, got ""',
    "config.maxConnections must be an integer of at least 1, got 0",
    'config.schemaCompatibilityStrategy must be "UNDEFINED"',
    "tls.key is required",
  ]) {
    expect(message).toContain(part);
  }
});

it.each([
  [{ prot: 1 }, 'unknown option "prot": did you mean "port"?'],
  [{ datadir: "x" }, 'unknown option "datadir": did you mean "dataDir"?'],
  [{ config: { deduplicationEnable: true } }, 'did you mean "config.deduplicationEnabled"?'],
  [{ tls: { cert: "c", key: "k", ports: 1 } }, 'unknown option "tls.ports": did you mean "tls.port"?'],
  [{ somethingElse: 1 }, 'unknown option "somethingElse"'],
  [{ port: 6650, webServicePort: 6650 }, "webServicePort must differ from port, both are 6650"],
  [{ webSocket: { cryptoKeyReader: "key.pem" } }, "webSocket.cryptoKeyReader must be an object with getPublicKey"],
  [{ authorization: {} }, "authorization requires authentication"],
  [{ authentication: {} }, "authentication.token is required unless basic or tls is set"],
  [{ authentication: { token: {} } }, "authentication.token.secretKey is required unless publicKey is set"],
  [{ authentication: { tls: true } }, "authentication.tls requires tls.ca"],
  [{ authentication: { basic: { users: { "a:b": "x" } } } }, "usernames (without colons)"],
  [
    { authentication: { token: { secretKey: "s" } }, authorization: { superUserRoles: "admin" } },
    "an array of non-empty strings",
  ],
  [null, "options must be an object, got null"],
  [{ tls: 1 }, "tls must be an object, got 1"],
])("rejects %j", (options, problem) => {
  expect(problemsOf(options)).toContain(problem);
});

it("keeps secrets out of error messages", () => {
  const secret = "hunter2-hunter2";
  expect(
    problemsOf({ authentication: { token: { secretKey: 1, audience: secret, roleClaim: secret } }, authToken: secret }),
  ).not.toContain(secret);
  expect(problemsOf({ tls: { cert: 1, key: "", ca: secret } })).not.toContain(secret);
});
