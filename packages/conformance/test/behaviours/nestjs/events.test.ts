import { Controller, UseFilters, UseGuards } from "@nestjs/common";
import { Ctx, EventPattern, Payload } from "@nestjs/microservices";
import { MemoryCryptoKeyReader, type Message, type PulsarClient, Schema } from "@pulsewire/client";
import {
  type PulsarBatchContext,
  type PulsarContext,
  PulsarDeadLetterException,
  PulsarEvent,
  PulsarRecord,
  PulsarRetriableException,
  PulsarSkipException,
} from "@pulsewire/nestjs";
import { firstValueFrom, Observable, of } from "rxjs";
import { expect } from "vitest";
import { backlogOf } from "../../../src/suite/backlog.ts";
import { createRsaKeyPair } from "../../../src/suite/key-pairs.ts";
import { connectNestClient, fastRetry, startNestService } from "../../../src/suite/nest-service.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

/** Receives the first dead letter of a topic. */
async function deadLetterOf(
  client: PulsarClient,
  topic: string,
  subscription = "service",
): Promise<Message<Uint8Array>> {
  const dead = await client.subscribe({ topic: `${topic}-${subscription}-DLQ`, subscription });
  return dead.receive({ timeoutMs: 20_000 });
}

onEachBroker("a Nest event handler", (behaviour) => {
  behaviour("acknowledges when it returns, resolves or completes, regardless of the value", async (context) => {
    const { topic } = context;
    const seen: unknown[] = [];

    @Controller()
    class Orders {
      @EventPattern<string>(topic)
      handle(@Payload() order: { kind: string }, @Ctx() message: PulsarContext): unknown {
        seen.push([order.kind, message.getKey(), message.getProperties()]);
        if (order.kind === "promise") return Promise.resolve("ignored");
        if (order.kind === "stream") return of(1, 2, 3);
        if (order.kind === "empty") return new Observable((subscriber) => subscriber.complete());
        return undefined;
      }
    }
    await startNestService(context, [Orders], { concurrency: 1 });
    const client = connectNestClient(context);
    const options = { key: "k", properties: { source: "test" } };
    for (const kind of ["plain", "promise", "stream", "empty"]) {
      const receipt = await firstValueFrom(client.emit(topic, new PulsarRecord({ kind }, options)));
      expect(receipt).toMatchObject({ topic, messageId: { entryId: expect.anything() as unknown } });
    }
    await expect.poll(() => seen.length, { timeout: 20_000 }).toBe(4);
    expect(seen).toEqual(["plain", "promise", "stream", "empty"].map((kind) => [kind, "k", { source: "test" }]));
    await expect.poll(() => backlogOf(context, topic, "service"), { timeout: 20_000 }).toBe(0);
  });

  behaviour("is retried after a failure and dead-letters after maxAttempts", async (context) => {
    const { topic } = context;
    const attempts: [number, boolean][] = [];

    @Controller()
    class Orders {
      @PulsarEvent(topic)
      handle(@Ctx() message: PulsarContext): Observable<never> {
        attempts.push([message.getAttempt(), message.isLastAttempt()]);
        return new Observable((subscriber) => subscriber.error(new Error("the database is away")));
      }
    }
    const { server } = await startNestService(context, [Orders], { retry: { ...fastRetry, maxAttempts: 3 } });
    const deadLetterEvent = new Promise((resolve) => server.on("deadLetter", resolve));
    await firstValueFrom(connectNestClient(context).emit(topic, { id: 7 }));
    const deadLetter = await deadLetterOf(context.connect(), topic);
    expect(JSON.parse(deadLetter.data.toString())).toEqual({ id: 7 });
    expect(deadLetter.properties).toMatchObject({ REAL_TOPIC: topic, REAL_SUBSCRIPTION: "service" });
    expect(attempts).toEqual([
      [1, false],
      [2, false],
      [3, true],
    ]);
    expect(await deadLetterEvent).toMatchObject({ topic, deadLetterTopic: `${topic}-service-DLQ` });
    await expect.poll(() => backlogOf(context, topic, "service"), { timeout: 20_000 }).toBe(0);
  });

  behaviour("is retried through the retry topic, which tracks the attempts", async (context) => {
    const { topic } = context;
    const attempts: [number, string][] = [];

    @Controller()
    class Orders {
      @PulsarEvent(topic, { retry: { ...fastRetry, mode: "retryTopic", maxAttempts: 3 } })
      handle(@Ctx() message: PulsarContext): void {
        attempts.push([message.getAttempt(), message.getTopic()]);
        throw new Error("not today");
      }
    }
    await startNestService(context, [Orders]);
    await firstValueFrom(connectNestClient(context).emit(topic, "x"));
    expect((await deadLetterOf(context.connect(), topic)).data.toString()).toBe('"x"');
    expect(attempts).toEqual([
      [1, topic],
      [2, topic],
      [3, topic],
    ]);
  });

  behaviour("preserves per-key order across retries", async (context) => {
    const { topic } = context;
    const seen: string[] = [];

    @Controller()
    class Orders {
      @PulsarEvent(topic, { ordering: "key", retry: { ...fastRetry, maxAttempts: 3 } })
      handle(@Payload() value: string, @Ctx() message: PulsarContext): void {
        seen.push(value);
        if (value === "a2" && message.getAttempt() === 1) throw new PulsarRetriableException("once more", 100);
        if (value === "b2") throw new Error("never");
      }
    }
    await startNestService(context, [Orders]);
    const client = connectNestClient(context, { producer: { batchingType: "KeyBased" } });
    const events = ["a1", "b1", "a2", "b2", "a3", "b3"].map(
      (value) => new PulsarRecord(value, { key: value[0] ?? "" }),
    );
    await firstValueFrom(client.emitBatch(topic, events));
    expect((await deadLetterOf(context.connect(), topic)).data.toString()).toBe('"b2"');
    await expect.poll(() => seen.length, { timeout: 20_000 }).toBe(9);
    expect(seen.filter((value) => value.startsWith("a"))).toEqual(["a1", "a2", "a2", "a3"]);
    expect(seen.filter((value) => value.startsWith("b"))).toEqual(["b1", "b2", "b2", "b2", "b3"]);
  });

  behaviour("can throw to dead-letter or skip a message immediately", async (context) => {
    const { topic } = context;
    let calls = 0;

    @Controller()
    class Orders {
      @PulsarEvent(topic)
      handle(@Payload() value: string): void {
        calls += 1;
        if (value === "bad") throw new PulsarDeadLetterException("no such customer");
        throw new PulsarSkipException();
      }
    }
    await startNestService(context, [Orders]);
    await firstValueFrom(connectNestClient(context).emitBatch(topic, ["skipped", "bad"]));
    const deadLetter = await deadLetterOf(context.connect(), topic);
    expect([deadLetter.data.toString(), deadLetter.properties["pw-reason"]]).toEqual(['"bad"', "no such customer"]);
    await expect.poll(() => backlogOf(context, topic, "service"), { timeout: 20_000 }).toBe(0);
    expect(calls).toBe(2);
  });

  behaviour("is not called for undecodable messages or requests, which are dead-lettered", async (context) => {
    const { topic } = context;
    const seen: unknown[] = [];

    @Controller()
    class Orders {
      @PulsarEvent(topic)
      handle(@Payload() value: unknown): void {
        seen.push(value);
      }
    }
    await startNestService(context, [Orders]);
    const client = context.connect();
    const producer = await client.createProducer({ topic });
    await producer.send({ value: Buffer.from("{ no json"), key: "k" });
    await producer.send({ value: Buffer.from("1"), properties: { "pw-kind": "req" } });
    await producer.send({ value: Buffer.from("2") });
    const dead = await client.subscribe({ topic: `${topic}-service-DLQ`, subscription: "service" });
    const deadLetters = [await dead.receive({ timeoutMs: 20_000 }), await dead.receive({ timeoutMs: 20_000 })];
    expect(deadLetters.map(({ data }) => data.toString()).sort()).toEqual(["1", "{ no json"]);
    await expect.poll(() => backlogOf(context, topic, "service"), { timeout: 20_000 }).toBe(0);
    expect(seen).toEqual([2]);
  });

  behaviour("preserves schema, key and encryption in dead letters", async (context) => {
    const { topic } = context;
    const { publicKey, privateKey } = createRsaKeyPair();
    const cryptoKeyReader = new MemoryCryptoKeyReader({
      publicKeys: { us: publicKey },
      privateKeys: { us: privateKey },
    });
    const schema = Schema.json({
      definition: { type: "record", name: "Order", fields: [{ name: "id", type: "int" }] },
    });

    @Controller()
    class Orders {
      @PulsarEvent(topic, { schema: schema as Schema<unknown>, consumer: { cryptoKeyReader } })
      handle(@Payload() { id }: { id: number }): void {
        throw new PulsarDeadLetterException(`no order ${id}`);
      }
    }
    await startNestService(context, [Orders]);
    const producer = { schema: schema as Schema<unknown>, encryptionKeys: ["us"], cryptoKeyReader };
    const record = new PulsarRecord({ id: 7 }, { key: "ada", properties: { source: "shop" }, eventTime: 77 });
    await firstValueFrom(connectNestClient(context, { producer }).emit(topic, record));
    const client = context.connect();
    const dead = { topic: `${topic}-service-DLQ`, subscription: "service" };
    const consumer = await client.subscribe({ ...dead, schema, cryptoKeyReader });
    const deadLetter = await consumer.receive({ timeoutMs: 20_000 });
    expect([deadLetter.value, deadLetter.key, deadLetter.eventTime]).toEqual([{ id: 7 }, "ada", 77]);
    const reason = expect.stringContaining("the message is encrypted");
    expect(deadLetter.properties).toMatchObject({ source: "shop", "pw-reason": reason, REAL_TOPIC: topic });
    expect([...(deadLetter.encryptionContext?.keys.keys() ?? [])]).toEqual(["us"]);
    expect(deadLetter.schemaVersion).toBeDefined();
  });

  behaviour("is retried indefinitely when dead-lettering is off", async (context) => {
    const { topic } = context;
    let calls = 0;

    @Controller()
    class Orders {
      @PulsarEvent(topic, { deadLetter: false, retry: { ...fastRetry, maxAttempts: 1 } })
      handle(): void {
        calls += 1;
        if (calls < 4) throw new Error("not yet");
      }
    }
    const { server } = await startNestService(context, [Orders]);
    let exhausted = 0;
    server.on("exhausted", () => {
      exhausted += 1;
    });
    await firstValueFrom(connectNestClient(context).emit(topic, 1));
    await expect.poll(() => [calls, exhausted], { timeout: 20_000 }).toEqual([4, 3]);
  });

  behaviour("is retried without rerunning the topic's other handlers", async (context) => {
    const { topic } = context;
    const calls: string[] = [];

    @Controller()
    class Orders {
      @PulsarEvent(topic)
      first(): void {
        calls.push("first");
      }

      @PulsarEvent(topic)
      second(): void {
        calls.push("second");
        if (calls.length < 4) throw new Error("not yet");
      }

      @PulsarEvent(topic, { subscription: "audit" })
      audit(): void {
        calls.push("audit");
      }
    }
    await startNestService(context, [Orders]);
    await firstValueFrom(connectNestClient(context).emit(topic, 1));
    await expect.poll(() => backlogOf(context, topic, "service"), { timeout: 20_000 }).toBe(0);
    await expect.poll(() => backlogOf(context, topic, "audit"), { timeout: 20_000 }).toBe(0);
    expect(calls.filter((name) => name !== "second").sort()).toEqual(["audit", "first"]);
    expect(calls.filter((name) => name === "second").length).toBeGreaterThan(1);
  });

  behaviour("settles messages itself in manual mode, even after returning", async (context) => {
    const { topic } = context;
    const held: PulsarContext[] = [];

    @Controller()
    class Orders {
      @PulsarEvent(topic, { ackMode: "manual" })
      handle(@Ctx() message: PulsarContext): void {
        held.push(message);
      }
    }
    await startNestService(context, [Orders]);
    await firstValueFrom(connectNestClient(context).emitBatch(topic, ["a", "b", "c"]));
    await expect.poll(() => held.length, { timeout: 20_000 }).toBe(3);
    expect(await backlogOf(context, topic, "service")).not.toBe(0);
    await held[0]?.ack();
    await held[1]?.deadLetter("by hand");
    held[2]?.nack();
    await held[2]?.ack();
    await expect.poll(() => held.length, { timeout: 20_000 }).toBe(4);
    await held[3]?.ack();
    await expect.poll(() => backlogOf(context, topic, "service"), { timeout: 20_000 }).toBe(0);
    expect((await deadLetterOf(context.connect(), topic)).data.toString()).toBe('"b"');
  });

  behaviour("fails on timeout and has its signal aborted", async (context) => {
    const { topic } = context;
    let aborted = 0;

    @Controller()
    class Orders {
      @PulsarEvent(topic, { handlerTimeoutMs: 100, retry: { ...fastRetry, maxAttempts: 2 } })
      handle(@Ctx() { signal }: PulsarContext): Promise<void> {
        return new Promise(() => {
          signal.addEventListener("abort", () => {
            aborted += 1;
          });
        });
      }
    }
    await startNestService(context, [Orders]);
    await firstValueFrom(connectNestClient(context).emit(topic, 1));
    expect((await deadLetterOf(context.connect(), topic)).properties["pw-reason"]).toContain(
      "timed out after 100 ms waiting for the handler",
    );
    expect(aborted).toBe(2);
  });

  behaviour("dead-letters when a guard rejects and when a filter turns the error into a value", async (context) => {
    const [guarded, filtered] = [context.newTopic(), context.newTopic()];
    let calls = 0;

    @Controller()
    class Orders {
      @PulsarEvent(guarded)
      @UseGuards({ canActivate: () => false })
      guarded(): void {
        calls += 100;
      }

      @PulsarEvent(filtered, { retry: { maxAttempts: 1 } })
      @UseFilters({ catch: () => of("handled") })
      filtered(): void {
        calls += 1;
        throw new Error("seen to by the filter");
      }
    }
    await startNestService(context, [Orders]);
    const client = connectNestClient(context);
    await firstValueFrom(client.emit(guarded, 1));
    await firstValueFrom(client.emit(filtered, 2));
    expect((await deadLetterOf(context.connect(), guarded)).data.toString()).toBe("1");
    expect((await deadLetterOf(context.connect(), filtered)).data.toString()).toBe("2");
    expect(calls).toBe(1);
  });

  behaviour("supports topic patterns, property filters and broadcast to every instance", async (context) => {
    const { topic } = context;
    const seen: string[] = [];
    const matching = new RegExp(`${topic}-(eu|us)`);

    @Controller()
    class Orders {
      @PulsarEvent(matching, { subscriptionInitialPosition: "Earliest" })
      every(@Payload() value: string): void {
        seen.push(`pattern ${value}`);
      }

      @PulsarEvent(topic, { filter: { property: "type", equals: "created" } })
      created(@Payload() value: string): void {
        seen.push(`created ${value}`);
      }

      @PulsarEvent(topic, { filter: { property: "type", equals: "paid" } })
      paid(@Payload() value: string): void {
        seen.push(`paid ${value}`);
      }

      @PulsarEvent(topic, { broadcast: true })
      all(@Payload() value: string): void {
        seen.push(`all ${value}`);
      }
    }
    const client = connectNestClient(context);
    await firstValueFrom(client.emit(`${topic}-eu`, "before"));
    await startNestService(context, [Orders]);
    await startNestService(context, [Orders]);
    await firstValueFrom(client.emit(topic, new PulsarRecord("1", { properties: { type: "created" } })));
    await firstValueFrom(client.emit(topic, new PulsarRecord("2", { properties: { type: "paid" } })));
    const expected = ["all 1", "all 1", "all 2", "all 2", "created 1", "paid 2", "pattern before"];
    await expect.poll(() => [...seen].sort(), { timeout: 20_000 }).toEqual(expected);
  });

  behaviour("can set the retry delay in every retry mode", async (context) => {
    const modes = ["nack", "retryTopic", "inline"] as const;
    const [nack, retryTopic, inline] = modes.map(() => context.newTopic());
    const calls = new Map<string, number[]>();
    const fail = (mode: string, settle: () => void): void => {
      const times = calls.get(mode) ?? [];
      calls.set(mode, [...times, Date.now()]);
      if (times.length === 0) settle();
    };
    const later = (): never => {
      throw new PulsarRetriableException("the shop is closed", 1500);
    };

    @Controller()
    class Orders {
      @PulsarEvent(nack ?? "", { retry: { ...fastRetry, mode: "nack" } })
      nack(@Ctx() message: PulsarContext): void {
        fail("nack", () => message.nack(1500));
      }

      @PulsarEvent(retryTopic ?? "", { retry: { ...fastRetry, mode: "retryTopic" } })
      retryTopic(): void {
        fail("retryTopic", later);
      }

      @PulsarEvent(inline ?? "", { retry: { ...fastRetry, mode: "inline" } })
      inline(): void {
        fail("inline", later);
      }
    }
    await startNestService(context, [Orders]);
    const client = connectNestClient(context);
    for (const topic of [nack, retryTopic, inline]) await firstValueFrom(client.emit(topic, 1));
    await expect.poll(() => [...calls.values()].map((times) => times.length), { timeout: 30_000 }).toEqual([2, 2, 2]);
    for (const [mode, [first = 0, second = 0]] of calls) {
      // Apache Pulsar checks for due messages once a second.
      expect(second - first, mode).toBeGreaterThan(mode === "retryTopic" ? 490 : 1490);
    }
  });

  behaviour("does not consume its own dead letter topic when the pattern matches it", async (context) => {
    const { topic } = context;
    const seen: string[] = [];

    @Controller()
    class Orders {
      @PulsarEvent(new RegExp(`${topic}.*`), {
        subscriptionInitialPosition: "Earliest",
        retry: { ...fastRetry, maxAttempts: 1 },
        consumer: { patternAutoDiscoveryPeriodMs: 1000 },
      })
      handle(@Payload() value: string, @Ctx() message: PulsarContext): void {
        seen.push(`${value} of ${message.getTopic().slice(topic.length)}`);
        if (value === "bad") throw new Error("never");
      }
    }
    const client = connectNestClient(context);
    await firstValueFrom(client.emit(`${topic}-a`, "bad"));
    await startNestService(context, [Orders]);
    expect((await deadLetterOf(context.connect(), `${topic}-a`)).data.toString()).toBe('"bad"');
    // By the time this topic is discovered, the dead letter topic would have been discovered too.
    await firstValueFrom(client.emit(`${topic}-b`, "good"));
    await expect.poll(() => seen, { timeout: 30_000 }).toEqual(["bad of -a", "good of -b"]);
    const { subscriptions } = await context.admin.topics.getStats(`${topic}-a-service-DLQ`);
    expect(Object.keys(subscriptions)).toEqual(["service"]);
  });

  behaviour("receives batches and retries a failed batch one event at a time", async (context) => {
    const { topic } = context;
    const batches: string[][] = [];

    @Controller()
    class Metrics {
      @PulsarEvent(topic, { batch: { maxMessages: 4, maxWaitMs: 200 }, retry: { ...fastRetry, maxAttempts: 2 } })
      store(@Payload() values: string[], @Ctx() batch: PulsarBatchContext): void {
        expect(batch.getContexts().map((each) => each.getMessage().data.toString())).toEqual(
          values.map((value) => JSON.stringify(value)),
        );
        batches.push(values);
        if (values.includes("bad")) throw new Error("constraint violated");
      }
    }
    await startNestService(context, [Metrics]);
    await firstValueFrom(connectNestClient(context).emitBatch(topic, ["1", "2", "3", "4", "bad", "6"]));
    expect((await deadLetterOf(context.connect(), topic)).data.toString()).toBe('"bad"');
    await expect.poll(() => backlogOf(context, topic, "service"), { timeout: 20_000 }).toBe(0);
    expect(batches.map((batch) => batch.join())).toEqual(["1,2,3,4", "bad,6", expect.anything(), expect.anything()]);
    expect(batches.slice(2).flat().sort()).toEqual(["6", "bad"]);
  });
});
