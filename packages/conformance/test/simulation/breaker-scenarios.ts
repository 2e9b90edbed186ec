// Needs a process of its own, because it replaces timers and sockets.
import { deepEqual, equal, ok } from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { type Handler, scenario } from "./service.ts";

type Options = Omit<Handler, "work">;

const range = (length: number, prefix = ""): string[] => Array.from({ length }, (_, index) => `${prefix}${index}`);
const jobs = range(40);
const MODES = ["nack", "retryTopic"] as const;
const HOUR_MS = 3_600_000;

/** A dependency that starts down. While it is up, it only rejects the values that start with "bad". */
class Database {
  isDown = true;
  timeoutMs = 20;
  /** The attempts of each value while the database was up. */
  readonly attempts: Record<string, number[]> = {};

  readonly work: Handler["work"] = async (value, _crash, attempt) => {
    const { isDown } = this;
    await sleep(isDown ? this.timeoutMs : 20);
    if (isDown) throw new Error("the database is down");
    this.attempts[value] = [...(this.attempts[value] ?? []), attempt];
    if (value.startsWith("bad")) throw new Error("the value is invalid");
  };

  handler(options: Options): Handler {
    return { circuitBreaker: true, ...options, work: this.work };
  }

  expectNoAttemptsUsed(): void {
    deepEqual(
      Object.entries(this.attempts).filter(([, [first]]) => first !== 1),
      [],
    );
  }
}

async function trickle(
  service: { send(values: string[]): Promise<void> },
  values: string[],
  everyMs: number,
): Promise<void> {
  for (const value of values) await Promise.all([service.send([value]), sleep(everyMs)]);
}

const FLEETS: Options[] = [
  ...MODES.flatMap((mode): Options[] => [
    { retry: { mode } },
    { retry: { mode }, subscriptionType: "Key_Shared" },
    { retry: { mode }, batch: { maxMessages: 3 } },
  ]),
  { retry: { mode: "retryTopic" }, subscriptionType: "Failover" },
  { retry: { mode: "inline" }, concurrency: 4 },
  { ordering: "key" },
  { ordering: "topic", circuitBreaker: { failureThreshold: 1 } },
];

for (const options of FLEETS) {
  for (const event of ["slow start", "unload", "deploy", "deploy with batches"]) {
    await scenario(`uses no attempts in an outage: ${event}, ${JSON.stringify(options)}`, async (service) => {
      const database = new Database();
      const start = () => service.start(database.handler(options));
      const instances = [await start(), await start()];
      await sleep(3000);
      if (event === "slow start") await trickle(service, jobs, 700);
      else await service.send(jobs, { batchSize: event === "deploy with batches" ? 8 : 1 });
      await sleep(100_000);
      if (event === "unload") await service.broker.unload("jobs");
      await sleep(100_000);
      database.isDown = false;
      if (event.startsWith("deploy")) {
        await start();
        await Promise.all(instances.map((instance) => instance.close()));
      }
      await sleep(60_000);
      service.expectSaved(jobs);
      database.expectNoAttemptsUsed();
      await service.send(range(12, "bad"));
      await trickle(service, range(60, "more"), 5000);
      if (options.ordering === "topic") await sleep(HOUR_MS);
      service.expectSaved([...jobs, ...range(60, "more")], { deadLetters: range(12, "bad") });
    });
  }
}

for (const mode of MODES) {
  await scenario(`gives a message all its attempts after an outage, ${mode}`, async (service) => {
    const database = new Database();
    await service.start(database.handler({ retry: { mode } }));
    await trickle(service, ["bad", ...jobs], 2000);
    database.isDown = false;
    await trickle(service, range(80, "more"), 500);
    deepEqual([...new Set(database.attempts["bad"])], [1, 2, 3, 4, 5]);
  });

  await scenario(`keeps the attempts from before an outage, and excuses a last one, ${mode}`, async (service) => {
    const database = new Database();
    database.isDown = false;
    await service.start(database.handler({ retry: { mode, maxAttempts: 2, minDelayMs: 5000 } }));
    await service.send(["bad", "good"]);
    await sleep(1000);
    database.isDown = true;
    await sleep(5500);
    await service.send(jobs);
    await sleep(60_000);
    service.expectSaved(["good"]);
    database.isDown = false;
    await sleep(60_000);
    deepEqual(database.attempts["bad"]?.slice(0, 2), [1, 2]);
  });

  for (const batchSize of [1, 10]) {
    await scenario(
      `uses no attempts for an outage's ack timeouts, ${mode}, batches of ${batchSize}`,
      async (service) => {
        const database = new Database();
        database.timeoutMs = 5000;
        await service.start(database.handler({ retry: { mode }, concurrency: 8, consumer: { ackTimeoutMs: 2000 } }));
        await service.send(jobs, { batchSize });
        await sleep(600_000);
        database.isDown = false;
        await sleep(60_000);
        service.expectSaved(jobs);
        database.expectNoAttemptsUsed();
      },
    );
  }

  await scenario(`protects a quiet topic with a threshold of 1, ${mode}`, async (service) => {
    const database = new Database();
    const handler = database.handler({ retry: { mode }, circuitBreaker: { failureThreshold: 1 } });
    for (const _ of range(2)) await service.start(handler);
    await service.send(["good", "bad"]);
    await sleep(HOUR_MS);
    database.isDown = false;
    await trickle(service, jobs, 60_000);
    service.expectSaved(["good", ...jobs], { deadLetters: ["bad"] });
  });

  await scenario(`dead-letters a lone failing message below the threshold, ${mode}`, async (service) => {
    await service.start(new Database().handler({ retry: { mode } }));
    await service.send(["lone"]);
    await sleep(25_000);
    service.expectSaved([], { deadLetters: ["lone"] });
  });

  await scenario(`dead-letters bad messages beside an instance that stays broken, ${mode}`, async (service) => {
    const database = new Database();
    database.isDown = false;
    for (const each of [new Database(), database]) await service.start(each.handler({ retry: { mode } }));
    await service.send([...jobs, ...range(3, "bad")]);
    await trickle(service, range(100, "more"), 3000);
    await sleep(120_000);
    service.expectSaved([...jobs, ...range(100, "more")], { deadLetters: range(3, "bad") });
  });

  await scenario(`outlasts maxBlockedMs with repeated keys and no ordering, ${mode}`, async (service) => {
    const database = new Database();
    const values = range(4).flatMap(() => range(3));
    await service.start(database.handler({ retry: { mode }, subscriptionType: "Key_Shared" }));
    await service.send(values);
    await sleep(HOUR_MS);
    database.isDown = false;
    await sleep(60_000);
    service.expectSaved(values);
  });
}

await scenario("keeps the delay that a handler chose in an outage through an unload", async (service) => {
  // The client must load after the timers are replaced.
  const { RetryLaterError } = await import("@pulsewire/client");
  let calls = 0;
  const work = async (): Promise<void> => {
    if (++calls === 1) throw new RetryLaterError("too many requests", 60_000);
  };
  await service.start({ circuitBreaker: { failureThreshold: 1 }, work });
  await service.send(["later"]);
  await sleep(1000);
  await service.broker.unload("jobs");
  await sleep(50_000);
  service.expectSaved([]);
  await sleep(30_000);
  service.expectSaved(["later"]);
});

await scenario("stores a refund on the retry topic for the next instance", async (service) => {
  const database = new Database();
  const handler = database.handler({ retry: { mode: "retryTopic" } });
  const first = await service.start(handler);
  await trickle(service, jobs, 2000);
  await first.close();
  database.isDown = false;
  await service.start(handler);
  await sleep(60_000);
  service.expectSaved(jobs);
  database.expectNoAttemptsUsed();
});

for (const prefix of ["good", "bad"]) {
  await scenario(`gets past more failed messages than it can hold, if they are ${prefix}`, async (service) => {
    const database = new Database();
    database.isDown = prefix === "good";
    const values = range(60, prefix.padEnd(2000));
    const limits = { circuitBreaker: { maxBlockedMs: 60_000 }, consumer: { receiverQueueSizeBytes: 65_536 } };
    await service.start(database.handler({ retry: { mode: "retryTopic" }, ...limits }));
    await service.send(values);
    await sleep(600_000);
    service.expectSaved([]);
    database.isDown = false;
    await trickle(service, jobs, 10_000);
    if (prefix === "good") service.expectSaved([...values, ...jobs]);
    else service.expectSaved(jobs, { deadLetters: values });
  });
}

await scenario("leaves failed last attempts to the next instance if it closes as an outage begins", async (service) => {
  const database = new Database();
  database.timeoutMs = 2000;
  const handler = database.handler({ concurrency: 4, retry: { maxAttempts: 1 } });
  await service.send(jobs);
  const first = await service.start(handler);
  await sleep(1000);
  await first.close();
  database.isDown = false;
  await service.start(handler);
  await sleep(60_000);
  service.expectSaved(jobs);
});

await scenario("does not take a slow success from before an outage for its end", async (service) => {
  const database = new Database();
  const work: Handler["work"] = (value, ...rest) => (value === "slow" ? sleep(700) : database.work(value, ...rest));
  await service.start({ circuitBreaker: true, concurrency: 4, retry: { maxAttempts: 1 }, work });
  await trickle(service, ["slow", ...jobs], 200);
  database.isDown = false;
  await sleep(60_000);
  service.expectSaved(["slow", ...jobs]);
});

for (const count of [1, 6]) {
  await scenario(
    `dead-letters ${count} bad messages on a Failover standby, but not during an outage`,
    async (service) => {
      const databases = [new Database(), new Database()];
      const options = { subscriptionType: "Failover", retry: { mode: "retryTopic" } } as const;
      const setDown = (isDown: boolean): void => {
        for (const database of databases) database.isDown = isDown;
      };
      for (const database of databases) await service.start(database.handler(options));
      await sleep(3000);
      setDown(false);
      await service.send(range(count).flatMap((index) => [`bad${index}`, `good${index}`]));
      await sleep(5000);
      ok(
        databases.every(({ attempts }) => "bad0" in attempts),
        "each instance has one of the two topics",
      );
      setDown(true);
      await trickle(service, jobs, count === 1 ? 500 : 90_000);
      service.expectSaved(range(count, "good"));
      equal(service.countWarnings("PULSEWIRE_CIRCUIT_CLOSED"), 0);
      setDown(false);
      await trickle(service, range(90, "more"), 2000);
      service.expectSaved([...range(count, "good"), ...jobs, ...range(90, "more")], {
        deadLetters: range(count, "bad"),
      });
    },
  );
}

await scenario("waits for a success of its own if a Key_Shared instance gets only bad messages", async (service) => {
  const databases = [new Database(), new Database()];
  for (const database of databases) {
    database.isDown = false;
    await service.start(database.handler({ subscriptionType: "Key_Shared", retry: { mode: "nack" } }));
  }
  const bad = Array.from({ length: 6 }, () => "bad");
  await service.send(jobs);
  await sleep(5000);
  await service.send(bad);
  await sleep(5000);
  const elsewhere = Object.keys(databases.find(({ attempts }) => attempts["bad"] === undefined)?.attempts ?? {});
  await trickle(service, elsewhere, 30_000);
  service.expectSaved([...jobs, ...elsewhere]);
  await trickle(service, jobs, 10_000);
  service.expectSaved([...jobs, ...elsewhere, ...jobs], { deadLetters: bad });
});

for (const [circuitBreaker, seconds] of [
  [true, 66],
  [{ maxDelayMs: 1000 }, 10],
] as const) {
  await scenario(`gets past 200 bad messages in ${seconds} s`, async (service) => {
    const database = new Database();
    database.isDown = false;
    await service.send([...range(200, "bad"), ...jobs]);
    await service.start(database.handler({ circuitBreaker }));
    const startMs = performance.now();
    while (service.saved.length === 0) await sleep(100);
    equal(Math.round((performance.now() - startMs) / 1000), seconds);
    await sleep(120_000);
    service.expectSaved(jobs, { deadLetters: range(200, "bad") });
  });
}

process.stderr.write("all scenarios ran\n");
