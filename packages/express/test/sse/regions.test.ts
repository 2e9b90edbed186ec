import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import type { ClientOptions } from "@pulsewire/client";
import express from "express";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { printedLines } from "../operator.ts";
import { pulsarFor, serve } from "../serve.ts";
import { EventClient } from "./event-client.ts";
import { finalId } from "./order-pages.ts";

describe.each(["sse", "sse.shared"])("%s in two regions", (kind) => {
  // New brokers number their entries alike, so each one's ids are also valid positions in the other.
  const east = useEmbeddedBroker({ beforeAll, afterAll });
  const west = useEmbeddedBroker({ beforeAll, afterAll });
  const aliasOf = (serviceUrl: string): string => serviceUrl.replace("127.0.0.1", "localhost");

  async function start(serviceUrl: string, topic: string, geoReplication?: ClientOptions["geoReplication"]) {
    const { client, sse } = pulsarFor({ serviceUrl, clientOptions: { geoReplication }, logger: printedLines().logger });
    const { url } = await serve(express().use((kind === "sse" ? sse : sse.shared)({ topic })));
    const producer = await client.createProducer({ topic });
    const page = await EventClient.connect(url);
    for (const value of ["one", "two"]) await producer.send({ value: Buffer.from(value) });
    const id = (await page.take(2))[0]?.id;
    const resume = async (from: string | undefined): Promise<string | undefined> =>
      (await (await EventClient.connect(url, from)).take(1))[0]?.data;
    return { client, url, page, id, resume };
  }

  it("reports a gap to a page that was away during a switch, or comes from the other region", async () => {
    const inEast = await start(east.serviceUrl, "tasks", "standby");
    const inWest = await start(west.serviceUrl, "tasks", "standby");
    expect(await inWest.resume(inEast.id)).toContain("UNKNOWN_POSITION");
    inEast.client.updateServiceUrl(west.serviceUrl);
    await finalId(inEast.page);
    expect(await inEast.resume(inEast.id)).toContain("UNKNOWN_POSITION");
    expect(await inEast.resume(inWest.id)).toBe("two");
  });

  it("ends its streams after a switch to another address of the same cluster", async () => {
    const { client, page, resume } = await start(east.serviceUrl, east.topic(), "independent");
    client.updateServiceUrl(aliasOf(east.serviceUrl));
    expect(await resume(await finalId(page))).toContain("UNKNOWN_POSITION");
  });

  if (kind === "sse")
    it("ends a stream that was opening during a switch", async () => {
      const { client, url, id, resume } = await start(east.serviceUrl, east.topic(), "standby");
      const createReader = client.createReader.bind(client);
      vi.spyOn(client, "createReader").mockImplementationOnce((options, call) => {
        client.updateServiceUrl(aliasOf(east.serviceUrl));
        return createReader(options, call);
      });
      expect(await resume(await finalId(await EventClient.connect(url, id)))).toContain("UNKNOWN_POSITION");
    });

  it("without geoReplication, resumes on a server with another URL", async () => {
    const topic = east.topic();
    const { id } = await start(east.serviceUrl, topic);
    expect(await (await start(aliasOf(east.serviceUrl), topic)).resume(id)).toBe("two");
  });
});
