import { once } from "node:events";
import { createServer as createHttpServer } from "node:http";
import type { AddressInfo } from "node:net";
import { createServer } from "node:net";
import { inspect } from "node:util";
import { type Logger, silentLogger, systemClock } from "@pulsewire/protocol/internal";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { PulsarClient } from "../../src/client.ts";
import { AutoClusterFailover, type AutoClusterFailoverOptions } from "../../src/failover/auto-cluster-failover.ts";
import { createSocketProbe } from "../../src/failover/probe-service.ts";
import { ManualClock } from "../util/manual-clock.ts";

const OPTIONS: AutoClusterFailoverOptions = {
  primary: { serviceUrl: "pulsar://primary" },
  secondary: [{ serviceUrl: "pulsar://second" }, { serviceUrl: "pulsar://third" }],
  failoverDelayMs: 5000,
  switchBackDelayMs: 10_000,
  checkIntervalMs: 1000,
};

/** A failover with simulated cluster outages. */
class Fixture {
  readonly clock = new ManualClock();
  readonly down = new Set<string>();
  readonly switches: string[] = [];
  readonly failover: AutoClusterFailover;

  constructor(options: Partial<AutoClusterFailoverOptions> = {}) {
    const probe = async (serviceUrl: string): Promise<boolean> => !this.down.has(nameOf(serviceUrl));
    this.failover = new AutoClusterFailover({ ...OPTIONS, ...options }, { clock: this.clock, probe });
    this.failover.start({
      logger: silentLogger,
      update: ({ serviceUrl }) => void this.switches.push(nameOf(serviceUrl)),
    });
  }
}

function nameOf(serviceUrl: string): string {
  return serviceUrl.slice("pulsar://".length);
}

it("stays on the primary while it is up", async () => {
  const { clock, failover, switches } = new Fixture();
  await clock.advance(100_000);
  expect([failover.current, switches]).toEqual([OPTIONS.primary, []]);
});

it("switches to the first reachable secondary after the failover delay", async () => {
  const { clock, down, failover, switches } = new Fixture();
  down.add("primary").add("second");
  await clock.advance(5999);
  expect(switches).toEqual([]);
  await clock.advance(1);
  expect(switches).toEqual(["third"]);
  expect(failover.current).toBe(OPTIONS.secondary[1]);
});

it("switches on the first check when the delays are 0", async () => {
  const { clock, down, switches } = new Fixture({ failoverDelayMs: 0, switchBackDelayMs: 0 });
  down.add("primary");
  await clock.advance(1000);
  expect(switches).toEqual(["second"]);
  down.delete("primary");
  await clock.advance(1000);
  expect(switches).toEqual(["second", "primary"]);
});

describe("after the application's own switch to a secondary", () => {
  async function setUp() {
    const clock = new ManualClock();
    const down = new Set<string>();
    const failover = new AutoClusterFailover(OPTIONS, { clock, probe: async (url) => !down.has(nameOf(url)) });
    const client = new PulsarClient({ serviceUrlProvider: failover, logger: { ...silentLogger } });
    onTestFinished(() => client.close());
    client.updateServiceUrl("pulsar://second");
    const clusterAfter = async (ms: number): Promise<string | undefined> => {
      await clock.advance(ms);
      return /pulsar:..(\w+)/.exec(inspect(client))?.[1];
    };
    expect(await clusterAfter(60_000)).toBe("second");
    return { client, down, clusterAfter };
  }

  it("fails over when that cluster fails", async () => {
    const { down, clusterAfter } = await setUp();
    down.add("second");
    expect(await clusterAfter(6000)).toBe("primary");
  });

  it.each([
    [4000, "second"],
    [6000, "primary"],
  ])("and an outage of the primary for %i ms, ends on the %s cluster", async (outageMs, cluster) => {
    const { down, clusterAfter } = await setUp();
    down.add("primary");
    await clusterAfter(outageMs);
    down.clear();
    expect(await clusterAfter(60_000)).toBe(cluster);
  });

  it("fails over again if the application returns to a primary that is down", async () => {
    const { client, down, clusterAfter } = await setUp();
    down.add("primary");
    await clusterAfter(6000);
    client.updateServiceUrl("pulsar://primary");
    expect(await clusterAfter(6000)).toBe("second");
  });
});

it("ignores an outage shorter than the delay", async () => {
  const { clock, down, switches } = new Fixture();
  for (let round = 0; round < 5; round++) {
    down.add("primary");
    await clock.advance(4000);
    down.delete("primary");
    await clock.advance(4000);
  }
  expect(switches).toEqual([]);
});

it("switches back once the primary stays up for the whole delay", async () => {
  const { clock, down, switches } = new Fixture();
  down.add("primary");
  await clock.advance(6000);
  down.delete("primary");
  await clock.advance(8000);
  down.add("primary");
  await clock.advance(1000);
  down.delete("primary");
  await clock.advance(10_000);
  expect(switches).toEqual(["second"]);
  await clock.advance(2000);
  expect(switches).toEqual(["second", "primary"]);
});

it("fails over again when the secondary goes down", async () => {
  const { clock, down, switches } = new Fixture();
  down.add("primary");
  await clock.advance(6000);
  down.add("second");
  await clock.advance(10_000);
  expect(switches).toEqual(["second", "third"]);
});

it("waits for any cluster to recover when all are down", async () => {
  const { clock, down, switches } = new Fixture();
  for (const name of ["primary", "second", "third"]) down.add(name);
  await clock.advance(60_000);
  expect(switches).toEqual([]);
  down.delete("third");
  await clock.advance(1000);
  expect(switches).toEqual(["third"]);
});

it("stops checking after close", async () => {
  const { clock, down, failover, switches } = new Fixture();
  down.add("primary");
  await clock.advance(5000);
  await failover.close();
  await clock.advance(60_000);
  expect([switches, clock.pendingTimers]).toEqual([[], 0]);
});

it("logs a switch that the client rejects, and tries again", async () => {
  const clock = new ManualClock();
  const probe = async (serviceUrl: string): Promise<boolean> => nameOf(serviceUrl) !== "primary";
  const failover = new AutoClusterFailover({ ...OPTIONS, failoverDelayMs: 0 }, { clock, probe });
  const error = new Error("invalid TLS options");
  const warn = vi.fn<Logger["warn"]>();
  const update = vi.fn<() => void>().mockImplementationOnce(() => {
    throw error;
  });
  failover.start({ logger: { ...silentLogger, warn }, update });
  await clock.advance(1000);
  expect(warn).toHaveBeenLastCalledWith("failed to switch to another cluster", { error });
  expect(failover.current).toBe(OPTIONS.primary);
  await clock.advance(1000);
  expect(failover.current).toBe(OPTIONS.secondary[0]);
});

it("does not report an outage when close() cancels a probe", async () => {
  const clock = new ManualClock();
  const probe = async (_: string, signal: AbortSignal): Promise<boolean> => {
    if (!signal.aborted) await once(signal, "abort");
    return false;
  };
  const failover = new AutoClusterFailover({ ...OPTIONS, failoverDelayMs: 0 }, { clock, probe });
  const warn = vi.fn<Logger["warn"]>();
  failover.start({ logger: { ...silentLogger, warn }, update: () => {} });
  await clock.advance(1000);
  await failover.close();
  expect(warn).not.toHaveBeenCalled();
});

it.each([
  [{ primary: { serviceUrl: "nowhere" } }, ["primary"]],
  [{ secondary: [] }, ["secondary"]],
  [{ failoverDelayMs: -1 }, ["failoverDelayMs"]],
  [{ failoverDelayMs: undefined, switchBackDelayMs: undefined }, ["failoverDelayMs", "switchBackDelayMs"]],
  [{ checkIntervalMs: 1.5 }, ["checkIntervalMs"]],
])("rejects %j", (given, names) => {
  try {
    new AutoClusterFailover({ ...OPTIONS, ...(given as Partial<AutoClusterFailoverOptions>) });
    expect.unreachable();
  } catch (error) {
    expect((error as { problems: { option: string }[] }).problems.map(({ option }) => option)).toEqual(names);
  }
});

it.each([
  [412, "Namespace missing local cluster name in clusters list", "primary"],
  [429, "Too many requests", "primary"],
  [503, "no healthy upstream", "secondary"],
])("after the response %i (%s), uses the %s", async (status, reason, expected) => {
  let probes = 0;
  const server = createHttpServer((request, response) => {
    probes += 1;
    if (request.headers.host?.startsWith("localhost")) response.end('{"partitions":0}');
    else response.writeHead(status).end(JSON.stringify({ reason }));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const primary = { serviceUrl: `http://127.0.0.1:${port}` };
  const secondary = [{ serviceUrl: `http://localhost:${port}` }];
  const serviceUrlProvider = new AutoClusterFailover({
    ...OPTIONS,
    primary,
    secondary,
    failoverDelayMs: 0,
    checkIntervalMs: 1,
  });
  // A retry would count as a probe.
  const client = new PulsarClient({ serviceUrlProvider, backoff: { initialMs: 20_000 } });
  await expect.poll(() => probes, { timeout: 10_000 }).toBeGreaterThan(3);
  await client.close();
  server.close();
  expect(serviceUrlProvider.current === primary ? "primary" : "secondary").toBe(expected);
});

it("considers a service up if any host accepts a connection", async () => {
  const server = createServer();
  await new Promise<void>((resolve) => void server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  const probe = createSocketProbe(systemClock);
  const { signal } = new AbortController();
  expect(await probe(`pulsar://127.0.0.1:${port}`, signal)).toBe(true);
  const gone = createServer();
  await new Promise<void>((resolve) => void gone.listen(0, "127.0.0.1", resolve));
  const { port: gonePort } = gone.address() as AddressInfo;
  await new Promise((resolve) => void gone.close(resolve));
  expect(await probe(`pulsar://127.0.0.1:${gonePort}`, signal)).toBe(false);
  expect(await probe(`pulsar://127.0.0.1:${gonePort},127.0.0.1:${port}`, signal)).toBe(true);
  expect(await probe("nowhere", signal)).toBe(false);
  expect(await probe(`pulsar://127.0.0.1:${port}`, AbortSignal.abort())).toBe(false);
  await new Promise((resolve) => void server.close(resolve));
});
