import { Controller } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import { PulsarEvent, PulsarRequest } from "@pulsewire/nestjs";
import { lastValueFrom } from "rxjs";
import { expect } from "vitest";
import { connectNestClient, startNestService } from "../../../src/suite/nest-service.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const WAIT = { timeout: 20_000, interval: 10 };

const numbers = (length: number): number[] => Array.from({ length }, (_, index) => index);

onEachBroker("a burst of Nest messages", (behaviour) => {
  for (const [method, Handler] of [
    ["send", PulsarRequest],
    ["emit", PulsarEvent],
  ] as const) {
    behaviour(`from ${method}() keeps two instances busy`, async (context) => {
      const { topic } = context;
      const started: string[] = [];
      let released = Promise.resolve();
      let release = (): void => {};
      for (const name of ["a", "b"]) {
        @Controller()
        class Worker {
          @Handler(topic)
          async work(): Promise<string> {
            started.push(name);
            await released;
            return name;
          }
        }
        await startNestService(context, [Worker]);
      }
      context.onEnd(async () => release());
      const client = connectNestClient(context);
      for (const size of [80, 400]) {
        started.length = 0;
        released = new Promise((resolve) => {
          release = resolve;
        });
        const results = Promise.all(numbers(size).map((value) => lastValueFrom(client[method]<unknown>(topic, value))));
        // Each instance runs 16 calls at once.
        await expect.poll(() => started.length, WAIT).toBe(32);
        release();
        await results;
        await expect.poll(() => started.length, WAIT).toBe(size);
      }
    });
  }

  behaviour("on a non-persistent topic reaches every handler", async (context) => {
    const topic = `non-${context.topic}`;
    const first: number[] = [];
    const second: number[] = [];

    @Controller()
    class Readings {
      @PulsarEvent(topic)
      first(@Payload() value: number): void {
        first.push(value);
      }

      @PulsarEvent(topic)
      second(@Payload() value: number): void {
        second.push(value);
        if (value === 0) throw new Error("only the first handler completes this event");
      }
    }
    await startNestService(context, [Readings], { concurrency: 1 });
    await lastValueFrom(connectNestClient(context).emitBatch(topic, numbers(1500)));
    await expect.poll(() => new Set(second).size, WAIT).toBe(1500);
    expect(first).toEqual(numbers(1500));
  });
});
