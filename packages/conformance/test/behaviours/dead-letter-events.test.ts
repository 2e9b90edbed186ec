// @module-tag long-on-pulsar
import { Controller } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import { type PulsarClient, Schema } from "@pulsewire/client";
import { PulsarEvent } from "@pulsewire/nestjs";
import { defineTopic } from "@pulsewire/protocol/topics";
import { expect } from "vitest";
import { z } from "zod";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

const Job = z.object({ tenant: z.string() });
const retry = { mode: "retryTopic", maxAttempts: 2, minDelayMs: 1 } as const;
const quiet = { logger: { debug() {}, info() {}, warn() {}, error() {} } };

type Listen = (
  context: BehaviourContext<BehaviourBroker>,
  listener: (event: { value: unknown }) => void,
) => Promise<void>;

function changeAndFail(job: z.infer<typeof Job>): never {
  job.tenant = "changed";
  throw new Error("not now");
}

function nest(event: "deadLetter" | "exhausted"): Listen {
  return async (context, listener) => {
    @Controller()
    class Jobs {
      @PulsarEvent(defineTopic({ name: context.topic, validator: Job }))
      handle(@Payload() job: z.infer<typeof Job>): void {
        changeAndFail(job);
      }
    }
    const discards = { deadLetter: false, retry: { ...retry, onExhausted: "ack" } } as const;
    const { server } = await startNestService(context, [Jobs], event === "exhausted" ? discards : { retry });
    server.on(event, listener);
  };
}

const EVENTS: Record<string, Listen> = {
  "a worker's deadLetter": async ({ connect, topic: name }, listener) => {
    const topic = defineTopic({ name, validator: Job });
    const worker = await connect(quiet).createWorker({ topic, subscription: "s", retry, handler: changeAndFail });
    worker.on("deadLetter", listener);
  },
  "a Nest server's deadLetter": nest("deadLetter"),
  "a Nest server's exhausted": nest("exhausted"),
};

async function send(client: PulsarClient, topic: string, texts: readonly (string | null)[]): Promise<void> {
  const producer = await client.createProducer({ topic, schema: Schema.bytes });
  await Promise.all(texts.map((text) => producer.send({ value: text === null ? null : Buffer.from(text) })));
}

onEachBroker("the value in an event", (behaviour) => {
  for (const [title, listen] of Object.entries(EVENTS)) {
    behaviour(`is the job as it was sent, or undefined if it is invalid, in ${title}`, async (context) => {
      const values: unknown[] = [];
      await listen(context, ({ value }) => values.push(value));
      await send(context.connect(), context.topic, ['{"tenant":"acme"}', '{"tenant":7}', "{", null]);
      await expect.poll(() => values.length, { timeout: 20_000 }).toBe(4);
      expect(values.filter((value) => value !== undefined)).toEqual([{ tenant: "acme" }]);
    });
  }
});
