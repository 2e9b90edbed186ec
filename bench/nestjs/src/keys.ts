// Measures what it costs the proxy to keep keys in separate batches.
import { startBroker } from "@pulsewire/bench-client/broker";
import { publishResults, ratiosOf, withSpread } from "@pulsewire/bench-client/results";
import { PulsarClientProxy, PulsarRecord } from "@pulsewire/nestjs";
import { lastValueFrom } from "rxjs";
import { orderOf } from "./transports.ts";

const EVENTS = 10_000;
const MAX_PENDING = 1000;
const WARM_UP_ROUNDS = 3;
const ROUNDS = 5;

/** Each pair has the same batch limits. The second producer mixes keys. */
const PRODUCERS = {
  default: [{}, { batchingMaxMessages: 16, batchingMaxPublishDelayMs: 0, batcher: () => "" }],
  "`batchingEnabled: true`": [{ batchingEnabled: true }, { batchingType: "MixedKeys" }],
  '`batchingType: "KeyBased"`': [{ batchingType: "KeyBased" }, { batchingType: "MixedKeys" }],
} as const;
const KEY_COUNTS = [0, 4, 10_000];

/** Returns thousands of events per second. */
async function measure(proxy: PulsarClientProxy, keys: number): Promise<number> {
  let next = 0;
  const emitAll = async (): Promise<void> => {
    while (next < EVENTS) {
      const id = next++;
      await lastValueFrom(
        proxy.emit("keys", new PulsarRecord(orderOf(id), keys === 0 ? {} : { key: `k${id % keys}` })),
      );
    }
  };
  const startedAtMs = performance.now();
  await Promise.all(Array.from({ length: MAX_PENDING }, emitAll));
  return EVENTS / (performance.now() - startedAtMs);
}

const broker = await startBroker();
const client = { serviceUrl: broker.serviceUrl };
const rows = Object.entries(PRODUCERS).map(([name, [separate, mixed]]) => ({
  name,
  separate: new PulsarClientProxy({ client, producer: separate }),
  mixed: new PulsarClientProxy({ client, producer: mixed }),
  cells: KEY_COUNTS.map((keys) => ({ keys, rates: [] as number[], mixedRates: [] as number[] })),
}));
try {
  for (let round = 1 - WARM_UP_ROUNDS; round <= ROUNDS; round++) {
    for (const { name, separate, mixed, cells } of rows) {
      for (const { keys, rates, mixedRates } of cells) {
        const rate = await measure(separate, keys);
        const mixedRate = await measure(mixed, keys);
        if (round > 0) {
          rates.push(rate);
          mixedRates.push(mixedRate);
        }
        console.error(
          `round ${round}, ${name}, ${keys} keys: ${rate.toFixed(1)} k events/s, ${mixedRate.toFixed(1)} mixed`,
        );
      }
    }
  }
  const table = [
    "| `producer` | No key | 4 keys in turn | 10,000 keys in turn |",
    "| --- | ---: | ---: | ---: |",
    ...rows.map(
      ({ name, cells }) =>
        `| ${name} | ${cells.map(({ rates, mixedRates }) => withSpread(ratiosOf(rates, mixedRates), 2)).join(" | ")} |`,
    ),
  ];
  await publishResults(
    new URL("../README.md", import.meta.url),
    "keys",
    table.join("\n"),
    process.argv.includes("--write"),
  );
} finally {
  await Promise.all(rows.flatMap(({ separate, mixed }) => [separate.close(), mixed.close()]));
  await broker.close();
}
