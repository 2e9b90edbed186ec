import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import type { InvalidConfigurationError } from "@pulsewire/client";
import express from "express";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { createPulsar } from "../src/index.ts";
import { EXPRESS_VERSIONS, pulsarFor, read, serve } from "./serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });

describe.each(EXPRESS_VERSIONS)("with Express $version", ({ framework }) => {
  it("provides request.pulsar and closes its readers when the response ends", async () => {
    const topic = broker.topic();
    const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
    const app = framework();
    app.use(pulsar.middleware());
    app.get("/", async (request, response, next) => {
      try {
        await request.pulsar.publish(topic, { n: 1 });
        await (await request.pulsar.producer(topic)).send({ value: Buffer.from("two") });
        const reader = await request.pulsar.reader({ topic, startMessageId: "earliest" });
        response.json([(await reader.readNext()).data.toString(), (await reader.readNext()).data.toString()]);
      } catch (error) {
        next(error);
      }
    });
    expect(await read(await fetch((await serve(app)).url))).toEqual({ status: 200, body: ['{"n":1}', "two"] });
    await vi.waitFor(() => expect(broker.topics.get(topic).consumers).toEqual([]), { timeout: 30_000 });
  });

  it("passes a timeout to send() as a signal", async () => {
    const topic = broker.topic();
    const app = framework();
    app.use(pulsarFor({ serviceUrl: broker.serviceUrl }).middleware());
    app.get("/", async (request, response) => {
      const send = vi.spyOn(await request.pulsar.producer(topic), "send");
      await request.pulsar.publish(topic, "a", {}, { timeoutMs: 10_000 });
      response.json(Object.keys(send.mock.calls[0]?.[1] ?? {}));
    });
    expect(await read(await fetch((await serve(app)).url))).toEqual({ status: 200, body: ["signal"] });
  });

  it("maps client errors to statuses and forwards other errors", async () => {
    const topic = broker.topic();
    const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
    const app = framework();
    app.use(pulsar.middleware());
    app.get("/", async (request, _, next) => {
      try {
        await request.pulsar.client.createProducer({ topic });
      } catch (error) {
        next(error);
      }
    });
    app.get("/other", (_request, _response, next) => next(Object.assign(new Error("other"), { status: 418 })));
    app.use(pulsar.errorHandler());
    const { url } = await serve(app);
    broker.faults.incoming("PRODUCER", { topic }).refuse("ProducerBusy");
    expect(await read(await fetch(url))).toMatchObject({ status: 409, body: { code: "PRODUCER_BUSY" } });
    vi.spyOn(console, "error").mockReturnValue();
    expect((await fetch(`${url}/other`)).status).toBe(418);
    vi.restoreAllMocks();
  });
});

it("evicts idle producers at maxTopics", async () => {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, maxTopics: 2 });
  const app = EXPRESS_VERSIONS[0]?.framework();
  if (app === undefined) throw new Error("no Express version to test");
  app.use(pulsar.middleware());
  app.get("/:topic", async (request, response) => {
    response.json(await request.pulsar.publish(String(request.params["topic"]), "x"));
  });
  const { url } = await serve(app);
  for (const name of ["a1", "a2", "a3", "a1"]) expect((await fetch(`${url}/${name}`)).status).toBe(200);
  await vi.waitFor(() => expect(pulsar.client.statistics()).toHaveLength(2), { timeout: 30_000 });
});

it("lists all invalid and unknown options", () => {
  const options = { serviceUrl: "", maxTopics: 0, maxTopic: 1 };
  const error = (() => {
    try {
      createPulsar(options);
      return undefined;
    } catch (thrown) {
      return thrown as InvalidConfigurationError;
    }
  })();
  expect(error?.code).toBe("INVALID_CONFIGURATION");
  expect(error?.problems.map(({ option }) => option)).toEqual(["serviceUrl", "maxTopics", "maxTopic"]);
});

it("suggests the nearest name for a misspelled route option", () => {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const withToken = { serviceUrl: "pulsar://localhost", token: "secret" };
  expect(() => createPulsar(withToken)).toThrow('did you mean "clientOptions.authentication"');
  expect(() => pulsar.websocket({ origin: [] } as never)).toThrow('did you mean "origins"');
  const shared = { topic: "t", maxHistoryMessage: 1 };
  expect(() => pulsar.sse.shared(shared)).toThrow('did you mean "maxHistoryMessages"');
});

it.each(EXPRESS_VERSIONS)(
  "names topics in readiness only with showTopics (Express $version)",
  async ({ framework }) => {
    const topic = broker.topic();
    const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
    const app = framework().get("/", pulsar.publish({ topic, body: () => "m" }));
    app.get("/default", pulsar.readiness());
    app.get("/shown", pulsar.readiness({ showTopics: true }));
    app.get("/:role", pulsar.readiness({ showTopics: async ({ path }) => path === "/admin" }));
    const { url } = await serve(app);
    await fetch(url);
    const showsTopic = async (path: string) => (await (await fetch(`${url}/${path}`)).text()).includes(topic);
    expect(await Promise.all(["default", "shown", "admin", "guest"].map(showsTopic))).toEqual([
      false,
      true,
      true,
      false,
    ]);
  },
);

it("publishes what a buffer and properties held at the call, while the producer connects", async () => {
  const topic = broker.topic();
  const app = express().use(pulsarFor({ serviceUrl: broker.serviceUrl }).middleware());
  app.get("/", async (request, response) => {
    const [buffer, properties] = [Buffer.from("a"), { n: "1" }];
    const published = request.pulsar.publish(topic, buffer, { properties });
    buffer.write("b");
    properties.n = "2";
    response.json(await published);
  });
  await fetch((await serve(app)).url);
  expect(await broker.topics.get(topic).messages()).toMatchObject([{ text: "a", properties: { n: "1" } }]);
});

it.each(EXPRESS_VERSIONS)("calls route options that are methods (Express $version)", async ({ framework }) => {
  class Route {
    readonly topic = broker.topic();
    #errors = 0;
    get errors(): number {
      return this.#errors;
    }
    authorize(): boolean {
      return false;
    }
    onError(): void {
      this.#errors += 1;
    }
    body(): string {
      return "m";
    }
  }
  const route = new Route();
  const { url } = await serve(framework().get("/", pulsarFor({ serviceUrl: broker.serviceUrl }).publish(route)));
  expect((await fetch(url)).status).toBe(403);
  expect(route.errors).toBe(1);
});
