import { setTimeout as sleep } from "node:timers/promises";
import { Controller } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import type { PulsarError, SubscriptionType } from "@pulsewire/client";
import { PulsarEvent, PulsarRequest } from "@pulsewire/nestjs";
import { firstValueFrom, lastValueFrom } from "rxjs";
import { expect } from "vitest";
import { connectNestClient, startNestService } from "../../../src/suite/nest-service.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

onEachBroker("a Nest microservice", (behaviour) => {
  behaviour("drains running handlers on close and leaves the backlog to other instances", async (context) => {
    const { topic } = context;
    const done: string[] = [];

    @Controller()
    class Slow {
      @PulsarEvent(topic, { concurrency: 2 })
      async handle(@Payload() value: number): Promise<void> {
        started();
        await sleep(100);
        done.push(`first ${value}`);
      }
    }
    @Controller()
    class Quick {
      @PulsarEvent(topic, { concurrency: 2 })
      handle(@Payload() value: number): void {
        done.push(`second ${value}`);
      }
    }
    let started = (): void => {};
    const isBusy = new Promise<void>((resolve) => {
      started = resolve;
    });
    const first = await startNestService(context, [Slow]);
    await firstValueFrom(connectNestClient(context).emitBatch(topic, [1, 2, 3, 4, 5, 6]));
    await isBusy;
    await first.app.close();
    const before = done.length;
    expect(before).toBeGreaterThan(0);
    await startNestService(context, [Quick]);
    await expect.poll(() => done.length, { timeout: 20_000 }).toBe(6);
    expect(new Set(done.map((text) => text.split(" ")[1])).size).toBe(6);
  });

  behaviour("abandons a handler after drainTimeoutMs, so its message is redelivered", async (context) => {
    const { topic } = context;
    let isBusy = false;

    @Controller()
    class Stuck {
      @PulsarEvent(topic)
      handle(): Promise<void> {
        isBusy = true;
        return new Promise(() => {});
      }
    }
    const first = await startNestService(context, [Stuck], { drainTimeoutMs: 100 });
    await firstValueFrom(connectNestClient(context).emit(topic, "held"));
    await expect.poll(() => isBusy, { timeout: 20_000 }).toBe(true);
    await first.app.close();
    const consumer = await context.connect().subscribe({ topic, subscription: "service", subscriptionType: "Shared" });
    expect((await consumer.receive({ timeoutMs: 20_000 })).data.toString()).toBe('"held"');
  });

  behaviour("reports a clear error when its subscription conflicts with another instance", async (context) => {
    const { topic } = context;
    const startWith = (subscriptionType: SubscriptionType): Promise<unknown> => {
      @Controller()
      class Ledger {
        @PulsarEvent(topic, { subscriptionType })
        handle(): void {}
      }
      return startNestService(context, [Ledger]).catch(({ code, message }: PulsarError) => `${code}: ${message}`);
    };
    await startWith("Exclusive");
    expect(await startWith("Exclusive")).toMatch(
      new RegExp(
        `^CONSUMER_BUSY: subscription service on ${topic} is in use and cannot be joined as Exclusive: .`,
        "u",
      ),
    );
    expect(await startWith("Shared")).toMatch(
      new RegExp(`^CONSUMER_BUSY: subscription service on ${topic} is in use and cannot be joined as Shared: .`, "u"),
    );
  });

  behaviour("recovers after its connections are cut", async (context) => {
    const { topic } = context;
    const proxy = await context.startProxy();

    @Controller()
    class Echo {
      @PulsarRequest(topic)
      echo(@Payload() value: string): string {
        return value;
      }
    }
    const { server } = await startNestService(context, [Echo], { client: { serviceUrl: proxy.serviceUrl } });
    const states: string[] = [];
    server.status.subscribe((state) => states.push(state));
    const client = connectNestClient(context, { client: { serviceUrl: proxy.serviceUrl } });
    expect(await lastValueFrom(client.send(topic, "before"))).toBe("before");
    proxy.cutAll();
    expect(await lastValueFrom(client.send(topic, "after"))).toBe("after");
    expect(states).toEqual(["connected", "reconnecting", "connected"]);
  });
});
