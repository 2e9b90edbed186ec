import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { followEvents } from "../../src/events/index.ts";

const START = "retry: 1\nid: 1\nevent: pulsewire-position\ndata: \n\n";

/** Follows a server that gives one response for each step: a 403 with that code, or an event. Ends after the last. */
async function follow(...steps: ("event" | "AUTHORIZATION" | "FORBIDDEN")[]): Promise<unknown> {
  const closing = new AbortController();
  const server = createServer((_, response) => {
    const code = steps.shift();
    if (code === "event") response.writeHead(200, { "Content-Type": "text/event-stream" }).end(START);
    else if (code === undefined) closing.abort();
    else response.writeHead(403, { "Content-Type": "application/problem+json" }).end(JSON.stringify({ code }));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return followEvents(url, { signal: closing.signal, onMessage() {}, onGap() {} }).catch((error: unknown) => error);
}

it("keeps reconnecting while the broker denies the server's role", async () => {
  expect(await follow("event", "AUTHORIZATION", "AUTHORIZATION", "event")).toBeUndefined();
});

it("fails if the server denies the page, or the broker denies the first connection", async () => {
  expect(await follow("event", "FORBIDDEN")).toMatchObject({ code: "AUTHORIZATION" });
  expect(await follow("AUTHORIZATION")).toMatchObject({ code: "AUTHORIZATION" });
});
