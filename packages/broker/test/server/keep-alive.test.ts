import { expect, it } from "vitest";
import type { ClientConnection } from "../../src/server/client-connection.ts";
import { startFixture } from "./listener-fixture.ts";

function onlyConnection(connections: Iterable<ClientConnection>): ClientConnection {
  const [connection] = connections;
  if (connection === undefined) throw new Error("no client is connected");
  return connection;
}

it("pings an idle client and disconnects it if it does not respond", async () => {
  const { fake, client } = await startFixture({ config: { keepAliveIntervalMs: 250 } });
  const silent = await client();
  await silent.expect("PING");
  await silent.closed;
  expect(silent.received).toEqual([]);
  expect(fake.closeReasons).toEqual(["the client did not answer a PING"]);
});

it("treats any frame as a response to PING", async () => {
  const { client } = await startFixture({ config: { keepAliveIntervalMs: 250 } });
  const busy = await client();
  for (let round = 0; round < 4; round++) {
    await busy.expect("PING");
    busy.send("FLOW", { consumerId: 1, messagePermits: 1 });
  }
});

it("responds to PING", async () => {
  const { client } = await startFixture();
  await (await client()).settled();
});

it("closes a connection whose handshake is not finished at the first tick", async () => {
  const { fake, open } = await startFixture({ config: { keepAliveIntervalMs: 30 } });
  await (await open()).closed;
  expect(fake.closeReasons).toEqual(["the handshake timed out"]);
});

it("shares one PING between concurrent liveness checks", async () => {
  const { listener, client } = await startFixture();
  const alive = await client();
  const connection = onlyConnection(listener.connections);
  const checks = [connection.checkAlive(), connection.checkAlive()];
  await alive.expect("PING");
  alive.send("PONG", {});
  expect(await Promise.all(checks)).toEqual([true, true]);
  await alive.settled();
});

it("closes the connection when a liveness check times out", async () => {
  const { fake, listener, client } = await startFixture({}, { livenessCheckTimeoutMs: 30 });
  const dead = await client();
  const connection = onlyConnection(listener.connections);
  expect(await connection.checkAlive()).toBe(false);
  expect(connection.isOpen).toBe(false);
  await dead.expect("PING");
  await dead.closed;
  expect(fake.closeReasons).toEqual(["the client did not answer a liveness check"]);
  expect(await connection.checkAlive()).toBe(false);
});
