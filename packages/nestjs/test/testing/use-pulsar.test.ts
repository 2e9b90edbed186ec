import { Controller, Inject, Injectable, Module } from "@nestjs/common";
import { Ctx, Payload } from "@nestjs/microservices";
import { Test } from "@nestjs/testing";
import type { Producer } from "@pulsewire/client";
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import {
  getProducerToken,
  getPulsarClientToken,
  type PulsarContext,
  PulsarDeadLetterException,
  PulsarEvent,
  PulsarModule,
  PulsarRequest,
  PulsarServer,
} from "../../src/index.ts";
import { usePulsar } from "../../src/testing/index.ts";
import { listen } from "../support.ts";

const pulsar = usePulsar({ beforeAll, afterAll });

@Injectable()
class Stock {
  readonly apples: Map<string, number> = new Map();
}

@Controller()
class Orders {
  readonly #stock: Stock;
  readonly #shipments: Producer<Uint8Array>;

  constructor(@Inject(Stock) stock: Stock, @Inject(getProducerToken("shipments")) shipments: Producer<Uint8Array>) {
    this.#stock = stock;
    this.#shipments = shipments;
  }

  @PulsarEvent("orders", { subscriptionInitialPosition: "Earliest", retry: { minDelayMs: 100, mode: "retryTopic" } })
  async onOrder(@Payload() order: { customer: string; apples: number }, @Ctx() context: PulsarContext): Promise<void> {
    if (order.apples < 0) throw new PulsarDeadLetterException("no negative apples");
    if (context.getAttempt() < 2) throw new Error("the stock is being counted");
    this.#stock.apples.set(order.customer, order.apples);
    await this.#shipments.send({ value: Buffer.from(order.customer) });
  }

  @PulsarRequest({ cmd: "price" })
  price(@Payload() apples: number): number {
    return apples * 0.5;
  }
}

/** A production module, whose client the tests override. */
@Module({
  imports: [
    PulsarModule.forRoot({ client: { serviceUrl: "pulsar://pulsar.example.com:6650" } }),
    PulsarModule.forFeature([{ producer: { topic: "shipments" } }]),
  ],
  controllers: [Orders],
  providers: [Stock],
})
class AppModule {}

describe("a service under test", () => {
  let stock: Stock;

  beforeEach(async () => {
    const module = await Test.createTestingModule({ imports: [AppModule] })
      .overrideProvider(getPulsarClientToken())
      .useValue(pulsar.client)
      .compile();
    const strategy = new PulsarServer({ client: pulsar.client, subscription: "billing" });
    const app = module.createNestMicroservice({ strategy, logger: false });
    await app.listen();
    stock = app.get(Stock);
    return () => app.close();
  });

  it("handles an emitted event after a retry", async () => {
    await pulsar.emit("orders", { customer: "ada", apples: 4 });
    await pulsar.waitUntilHandled("orders");
    expect([...stock.apples]).toEqual([["ada", 4]]);
    expect((await pulsar.broker.topics.get("shipments").messages()).map(({ text }) => text)).toEqual(["ada"]);
    expect(await pulsar.deadLetters("orders", "billing")).toEqual([]);
  });

  it("dead-letters an invalid event", async () => {
    await pulsar.emit("orders", { customer: "bob", apples: -1 });
    await pulsar.waitUntilHandled("orders", "billing");
    const deadLetters = await pulsar.deadLetters("orders", "billing");
    expect(deadLetters.map(({ text, properties }) => [text, properties["pw-reason"]])).toEqual([
      ['{"customer":"bob","apples":-1}', "no negative apples"],
    ]);
  });

  it("replies to requests", async () => {
    expect(await pulsar.send({ cmd: "price" }, 4)).toBe(2);
  });
});

it.for(["nack", "retryTopic", "inline", "pattern"] as const)(
  "skips the default retry delays: %s",
  async (kind, test) => {
    const topic = `failing-${kind}`;
    pulsar.broker.createPartitionedTopic(topic, 2);
    const retry = kind === "pattern" ? {} : { mode: kind };
    const server = new PulsarServer({ client: { serviceUrl: pulsar.serviceUrl }, subscription: "billing", retry });
    test.onTestFinished(() => server.close());
    const handler = vi.fn<() => Promise<void>>().mockRejectedValue(new Error("the bank is offline"));
    server.addHandler(kind === "pattern" ? /failing-p.*/ : topic, handler, true);
    await listen(server);
    await pulsar.emit(topic, 7);
    await pulsar.waitUntilHandled(topic);
    expect(handler).toHaveBeenCalledTimes(10);
    expect(await pulsar.deadLetters(topic, "billing")).toMatchObject([{ text: "7" }]);
  },
);

it.for(["nack", "retryTopic", "inline"] as const)("lets the delays pass with skipDelays: false: %s", async (mode) => {
  const topic = `outage-${mode}`;
  const handler = vi.fn<() => Promise<void>>().mockRejectedValue(new Error("the bank is offline"));
  const server = new PulsarServer({ client: pulsar.client, subscription: "billing", retry: { mode } });
  await using _ = { [Symbol.asyncDispose]: () => server.close() };
  server.addHandler(topic, handler, true);
  await listen(server);
  await pulsar.emit(topic, 7);
  setTimeout(() => handler.mockResolvedValue(), 700);
  await pulsar.waitUntilHandled(topic, "billing", { skipDelays: false });
  expect(await pulsar.deadLetters(topic, "billing")).toEqual([]);
});

it("rejects waitUntilHandled without a subscription and leaks no module producers", async () => {
  await pulsar.emit("unread", 1);
  await expect(pulsar.waitUntilHandled("unread")).rejects.toThrow("has no subscriptions");
  await pulsar.broker.topics.get("shipments").waitForProducers(0);
});
