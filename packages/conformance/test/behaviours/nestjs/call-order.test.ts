import type { PulsarClientProxy, PulsarClientProxyOptions } from "@pulsewire/nestjs";
import { firstValueFrom } from "rxjs";
import { expect } from "vitest";
import { connectNestClient } from "../../../src/suite/nest-service.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const KINDS = ["emit", "batch", "send"] as const;
/** Every kind of call follows every kind. */
const CALLS = KINDS.flatMap((first) => KINDS.flatMap((second) => [first, second]));

function call(proxy: PulsarClientProxy, kind: (typeof KINDS)[number], topic: string, sent: number[]): void {
  const next = (): number => sent.push(sent.length) - 1;
  if (kind === "emit") proxy.emit(topic, next());
  else if (kind === "batch") proxy.emitBatch(topic, [next(), next()]);
  else proxy.send(topic, next()).subscribe({ error: () => {} });
}

const VARIANTS: Record<string, Partial<PulsarClientProxyOptions>> = {
  "by default": {},
  "with eagerConnect": { eagerConnect: true },
  "with a full queue": { producer: { maxPendingMessages: 1 } },
  "when producers are evicted": { maxProducers: 1, producer: { name: "shop" } },
};

onEachBroker("Nest call order", (behaviour) => {
  for (const [name, options] of Object.entries(VARIANTS)) {
    behaviour(`publishes events, batches and requests in call order ${name}`, async (context) => {
      const { topic } = context;
      const other = context.newTopic();
      const consumer = await context.connect().subscribe({ topic, subscription: "s" });
      const proxy = connectNestClient(context, options);
      const sent: number[] = [];
      const received: number[] = [];
      // The first round runs while the proxy connects. The others have microtasks between the calls.
      for (let gap = 0; gap < 4; gap++) {
        for (const kind of CALLS) {
          call(proxy, kind, topic, sent);
          for (let turn = 0; turn < gap; turn++) await Promise.resolve();
        }
        await firstValueFrom(proxy.emit(topic, sent.push(sent.length) - 1));
        while (received.length < sent.length) received.push(Number((await consumer.receive()).data.toString()));
        await firstValueFrom(proxy.emit(other, "evicts the producer"));
      }
      expect(received).toEqual(sent);
    });
  }

  behaviour("publishes the values that a batch had when it was emitted", async (context) => {
    const consumer = await context.connect().subscribe({ topic: context.topic, subscription: "s" });
    const event = { step: "paid" };
    const events = [event];
    connectNestClient(context).emitBatch(context.topic, events);
    event.step = "changed";
    events.length = 0;
    expect((await consumer.receive()).data.toString()).toBe('{"step":"paid"}');
  });
});
