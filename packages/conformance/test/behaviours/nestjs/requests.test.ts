// @module-tag each-pulsar
// @module-tag quick
import { Controller, UseGuards } from "@nestjs/common";
import { Ctx, MessagePattern, Payload, RpcException } from "@nestjs/microservices";
import { type PulsarContext, PulsarRecord, PulsarRequest, PulsarRetriableException } from "@pulsewire/nestjs";
import {
  concat,
  finalize,
  from,
  interval,
  lastValueFrom,
  type Observable,
  of,
  take,
  throwError,
  timer,
  toArray,
} from "rxjs";
import { expect } from "vitest";
import { connectNestClient, squaresController, startNestService } from "../../../src/suite/nest-service.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

onEachBroker("a Nest request handler", (behaviour) => {
  behaviour("replies with a value, a resolved promise or each value of a stream in order", async (context) => {
    const { topic } = context;

    @Controller()
    class Numbers {
      @PulsarRequest(topic)
      answer(@Payload() kind: string): unknown {
        if (kind === "value") return { sum: 42 };
        if (kind === "promise") return Promise.resolve([1, 2]);
        if (kind === "bytes") return Buffer.from("raw");
        if (kind === "null") return null;
        if (kind === "nothing") return undefined;
        if (kind === "slowly") return timer(0, 20).pipe(take(3));
        return from(Array.from({ length: 100 }, (_, index) => index));
      }
    }
    await startNestService(context, [Numbers]);
    const client = connectNestClient(context);
    const ask = (kind: string): Promise<unknown[]> => lastValueFrom(client.send<unknown>(topic, kind).pipe(toArray()));
    expect(await ask("value")).toEqual([{ sum: 42 }]);
    expect(await ask("promise")).toEqual([[1, 2]]);
    expect(await ask("bytes")).toEqual([Buffer.from("raw")]);
    expect(await ask("null")).toEqual([null]);
    expect(await ask("nothing")).toEqual([]);
    expect(await ask("slowly")).toEqual([0, 1, 2]);
    expect(await ask("stream")).toEqual(Array.from({ length: 100 }, (_, index) => index));
  });

  behaviour(
    "matches an object pattern and receives the key, properties and dispatch hook metadata",
    async (context) => {
      const pattern = { cmd: `sum/${context.topic.slice(-12)}`, version: 2 };

      @Controller()
      class Sums {
        @MessagePattern(pattern)
        sum(@Payload() numbers: number[], @Ctx() request: PulsarContext): unknown {
          return [numbers.reduce((sum, one) => sum + one, 0), request.getKey(), request.getMetadata()];
        }
      }
      await startNestService(context, [Sums]);
      const record = new PulsarRecord([1, 2, 3], { key: "k", properties: { trace: "t" } });
      const client = connectNestClient(context);
      client.setOnDispatchHook((packet) => {
        packet.metadata = { tenant: "north" };
      });
      const answer = client.send<unknown>({ version: 2, cmd: pattern.cmd }, record);
      expect(await lastValueFrom(answer)).toEqual([6, "k", { trace: "t", tenant: "north" }]);
    },
  );

  behaviour("returns errors in Nest's format, after any earlier values", async (context) => {
    const { topic } = context;
    const guarded = context.newTopic();
    const circular: unknown[] = [];
    circular.push(circular);

    @Controller()
    class Failing {
      @PulsarRequest(topic)
      fail(@Payload() kind: string): Observable<number> {
        if (kind === "text") throw new RpcException("no such order");
        if (kind === "object") throw new RpcException({ code: 404, what: "order" });
        if (kind === "late")
          return concat(
            of(1, 2),
            throwError(() => new RpcException("then it broke")),
          );
        if (kind === "circle") return of(circular as unknown as number);
        throw new Error("secret");
      }

      @PulsarRequest(guarded)
      @UseGuards({ canActivate: () => false })
      guarded(): void {}
    }
    await startNestService(context, [Failing]);
    const client = connectNestClient(context);
    const values: number[] = [];
    const ask = (kind: string, pattern = topic): Promise<unknown> =>
      new Promise((resolve) => {
        client.send<number>(pattern, kind).subscribe({ next: (value) => values.push(value), error: resolve });
      });
    expect(await ask("text")).toEqual({ status: "error", message: "no such order" });
    expect(await ask("object")).toEqual({ code: 404, what: "order" });
    expect(await ask("any")).toEqual({ status: "error", message: "Internal server error" });
    expect(await ask("circle")).toMatchObject({
      message: expect.stringContaining("failed to encode the reply") as unknown,
    });
    expect(await ask("x", guarded)).toEqual({ status: "error", message: "Forbidden resource" });
    expect(values).toEqual([]);
    expect(await ask("late")).toEqual({ status: "error", message: "then it broke" });
    expect(values).toEqual([1, 2]);
  });

  behaviour("can request a retry and is not called for expired requests", async (context) => {
    const { topic } = context;
    const calls: string[] = [];

    @Controller()
    class Retrying {
      @PulsarRequest(topic, { subscriptionInitialPosition: "Earliest" })
      answer(@Payload() value: string, @Ctx() request: PulsarContext): string {
        calls.push(`${value} ${request.getAttempt()}`);
        if (request.getAttempt() === 1) throw new PulsarRetriableException("the cache is cold");
        return value.toUpperCase();
      }
    }
    const client = connectNestClient(context);
    // A request that times out while connecting is never published, so connect first.
    const observer = await context.connect().subscribe({ topic, subscription: "observer" });
    const warm = lastValueFrom(client.send<string>(topic, "warm"));
    await observer.receive();
    const late = client.send(topic, new PulsarRecord("late", { requestTimeoutMs: 100 }));
    await expect(lastValueFrom(late)).rejects.toMatchObject({ code: "TIMEOUT", topic });
    await startNestService(context, [Retrying]);
    expect(await warm).toBe("WARM");
    expect(calls).toEqual(["warm 1", "warm 2"]);
  });

  behaviour("cancels a stream and frees its slot when the caller unsubscribes", async (context) => {
    const { topic } = context;
    let ended = 0;

    @Controller()
    class Prices {
      @PulsarRequest(topic, { concurrency: 1 })
      prices(@Payload() what: string): Observable<number> {
        if (what === "now") return of(7);
        return interval(50).pipe(
          finalize(() => {
            ended += 1;
          }),
        );
      }
    }
    await startNestService(context, [Prices]);
    const client = connectNestClient(context, { requestTimeoutMs: 60_000 });
    expect(await lastValueFrom(client.send(topic, "always").pipe(take(2)))).toBe(1);
    expect(await lastValueFrom(client.send(topic, "now"))).toBe(7);
    expect(ended).toBe(1);
  });

  behaviour("routes concurrent replies to the right callers", async (context) => {
    const { topic } = context;
    const Squares = squaresController(topic);
    await startNestService(context, [Squares], { concurrency: 100 });
    await startNestService(context, [Squares], { concurrency: 100 });
    const clients = [connectNestClient(context), connectNestClient(context)];
    const requests = Array.from({ length: 1000 }, (_, index) => index);
    const answers = await Promise.all(
      requests.map((value) =>
        lastValueFrom((clients[value % 2] ?? connectNestClient(context)).send<number>(topic, value)),
      ),
    );
    expect(answers).toEqual(requests.map((value) => value * value));
  });
});
