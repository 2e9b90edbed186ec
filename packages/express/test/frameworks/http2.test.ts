import { once } from "node:events";
import {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  connect,
  constants,
  createServer,
  Http2ServerRequest,
  Http2ServerResponse,
  type IncomingHttpHeaders,
} from "node:http2";
import type { AddressInfo } from "node:net";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import express, { type Express } from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { addCleanup, pulsarFor } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });

/** Replaces Express's HTTP/1.1 request and response prototypes with the HTTP/2 ones. */
function enableHttp2(app: Express): void {
  const own = { app: { value: app } };
  const { request, response } = express;
  app.request = Object.create(Http2ServerRequest.prototype, { ...Object.getOwnPropertyDescriptors(request), ...own });
  app.response = Object.create(Http2ServerResponse.prototype, {
    ...Object.getOwnPropertyDescriptors(response),
    ...own,
  });
}

/** Sends a request and resolves with the response headers and body stream. */
async function sendRequest(
  session: ClientHttp2Session,
  headers: Readonly<Record<string, string>>,
  body?: string,
): Promise<{ readonly stream: ClientHttp2Stream; readonly answer: IncomingHttpHeaders }> {
  const stream = session.request(headers, { endStream: body === undefined });
  stream.setEncoding("utf8");
  if (body !== undefined) stream.end(body);
  const [answer] = (await once(stream, "response")) as [IncomingHttpHeaders];
  return { stream, answer };
}

it("publishes, streams and shuts down gracefully over HTTP/2", async () => {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express();
  enableHttp2(app);
  app.post("/", express.json(), pulsar.publish({ topic }));
  app.get("/", pulsar.sse({ topic, from: "earliest", map: ({ data }) => data.toString().repeat(100_000) }));
  app.get("/news", pulsar.sse({ topic, from: "earliest" }));
  const server = createServer(app as unknown as Parameters<typeof createServer>[1]).listen(0, "127.0.0.1");
  await once(server, "listening");
  const session = connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  addCleanup(() => session.destroy());
  const shutdown = pulsar.gracefulShutdown(server, { signals: [], timeoutMs: 60_000 });

  // Express ignores a body without Content-Length.
  const json = { ":method": "POST", "content-type": "application/json", "content-length": "3" };
  for (let sent = 0; sent < 9; sent++) {
    const { answer, stream } = await sendRequest(session, json, `[${sent}]`);
    expect(answer[":status"]).toBe(202);
    stream.resume();
  }
  const news = await sendRequest(session, { ":path": "/news" });
  let text = "";
  news.stream.on("data", (chunk: string) => {
    text += chunk;
  });
  await vi.waitFor(() => expect(text).toContain("data: [8]"), 30_000);

  // Cancels mid-event, as browsers do.
  const stalled = await sendRequest(session, { ":path": "/" });
  await vi.waitFor(() => expect(broker.topics.get(topic).consumers).toHaveLength(2), 30_000);
  stalled.stream.close(constants.NGHTTP2_CANCEL);
  await vi.waitFor(() => expect(broker.topics.get(topic).consumers).toHaveLength(1), 30_000);

  const ended = once(news.stream, "end");
  const uploading = session.request(json);
  uploading.write("[9");
  await once(server, "request");
  const done = shutdown();
  await Promise.all([ended, once(session, "goaway")]);
  const [answer] = (await once(uploading.end("]").resume(), "response")) as [IncomingHttpHeaders];
  expect(answer[":status"]).toBe(202);
  await done;
  expect(pulsar.client.state).toBe("closed");
});

it("refuses a body without a length if a body function would lose it, but not a request without a body", async () => {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express();
  enableHttp2(app);
  app.post(
    "/",
    express.json(),
    pulsar.publish({ topic: broker.topic(), body: ({ body }) => ({ ...body, user: "ada" }) }),
  );
  const server = createServer(app as unknown as Parameters<typeof createServer>[1]).listen(0, "127.0.0.1");
  await once(server, "listening");
  addCleanup(() => server.close());
  const session = connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  addCleanup(() => session.destroy());
  const statusOf = async (body?: string) =>
    (await sendRequest(session, { ":method": "POST", "content-type": "application/json" }, body)).answer[":status"];
  expect([await statusOf('{"text":"lost"}'), await statusOf(""), await statusOf()]).toEqual([415, 202, 202]);
});
