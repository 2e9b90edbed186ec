import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { losslessJson } from "../../src/index.ts";
import { EXPRESS_VERSIONS, post, pulsarFor, read, serve } from "../serve.ts";
import { EventClient } from "../sse/event-client.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const LONG = '{"id":1798156800123456789,"round":10000000000000000,"n":1}';

describe.each(EXPRESS_VERSIONS)("with Express $version", ({ framework }) => {
  async function serveJson() {
    const topic = broker.topic();
    const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
    const raw = framework.raw({ type: "json" });
    const verify = (_: unknown, bytes: Buffer): boolean => bytes.includes(LONG);
    const app = framework();
    app.post("/", raw, losslessJson(), pulsar.publish({ topic, verify, key: ({ body }) => typeof body.id }));
    app.post("/raw", raw, pulsar.publish({ topic, body: "raw" }));
    app.get("/", pulsar.sse({ topic, from: "earliest" }));
    app.get("/mapped", pulsar.sse({ topic, from: "earliest", map: () => [2n ** 63n - 1n] }));
    return { topic, ...(await serve(app)) };
  }

  it("keeps large integers, skips a byte order mark and locates syntax errors", async () => {
    const { topic, url } = await serveJson();
    expect((await post(url, `\uFEFF${LONG}`)).status).toBe(202);
    expect(await broker.topics.get(topic).messages()).toMatchObject([{ text: LONG, key: "bigint" }]);
    const detail: unknown = expect.stringContaining("line 2, column 6");
    expect(await read(await post(url, '{\n"a": x}'))).toMatchObject({ status: 400, body: { detail } });
    expect(await read(await post(url, ""))).toMatchObject({ status: 400, body: { code: "BODY_MISSING" } });
    expect((await post(url, "{}", { "Content-Type": "text/plain" })).status).toBe(415);
  });

  it("streams bigints, and payloads without their byte order mark", async () => {
    const { url } = await serveJson();
    await post(`${url}/raw`, `\uFEFF${LONG}`);
    expect(await (await EventClient.connect(url)).next()).toMatchObject({ data: LONG });
    expect(await (await EventClient.connect(`${url}/mapped`)).next()).toMatchObject({ data: "[9223372036854775807]" });
  });
});
