// Measures the work on a message that no client can avoid: encoding, decoding, compression and a promise.
import { parseArgs } from "node:util";
import { Limit } from "@pulsewire/cli/internal";
import { Schema } from "@pulsewire/client";
import { compressionRegistry } from "@pulsewire/protocol";
import { PROTOBUF_ORDER, schemaOf, toValue } from "./formats.ts";
import { measured } from "./measured.ts";
import { produce } from "./node-jobs.ts";
import { median, publishResults } from "./results.ts";
import { createSamples } from "./samples.ts";

const { values: flags } = parseArgs({ options: { write: { type: "boolean" } } });
const ROUNDS = 101;
/** As many texts as fit in a batch. */
const BATCH_TEXTS = 128;
const rows = ["| Work | Sending, µs | Receiving, µs |", "| --- | ---: | ---: |"];

/** @param messages the number of messages in each value */
function measure<T>(
  name: string,
  values: readonly T[],
  encode: (value: T) => Uint8Array,
  decode: (data: Buffer) => unknown,
  messages: number = 1,
): void {
  const time = <I>(inputs: readonly I[], work: (input: I) => unknown): string => {
    const rounds = Array.from({ length: ROUNDS }, () => {
      const startedMs = performance.now();
      for (const input of inputs) work(input);
      return performance.now() - startedMs;
    });
    return ((median(rounds) * 1000) / inputs.length / messages).toFixed(2);
  };
  const encoded = values.map((value) => Buffer.from(encode(value)));
  rows.push(`| ${name} | ${time(values, encode)} | ${time(encoded, decode)} |`);
}

const orders = createSamples();
measure(
  "`JSON.stringify` and `JSON.parse`, with UTF-8",
  orders.map(({ order }) => order),
  (order) => Buffer.from(JSON.stringify(order)),
  (data) => JSON.parse(data.toString()),
);
measure(
  "protobufjs",
  orders.map((sample) => toValue(sample, "protobuf") as object),
  (order) => PROTOBUF_ORDER.encode(order).finish(),
  (data) => PROTOBUF_ORDER.decode(data),
);
const avro = schemaOf("avro", Schema);
await avro.load?.();
measure(
  "`Schema.avro()`",
  orders.map((sample) => toValue(sample, "avro")),
  (order) => avro.encode(order),
  (data) => avro.decode(data),
);
const texts = createSamples(1024).map(({ text }) => text);
const batches = Array.from({ length: texts.length / BATCH_TEXTS }, (_, index) =>
  Buffer.from(texts.slice(index * BATCH_TEXTS, (index + 1) * BATCH_TEXTS).join("")),
);
for (const type of ["LZ4", "SNAPPY", "ZSTD"] as const) {
  const codec = await compressionRegistry.load(type);
  const decompress = (data: Buffer): unknown => codec.decompress(data, BATCH_TEXTS * 1024);
  measure(`${type}, for 1 KiB`, batches, (batch) => codec.compress(batch), decompress, BATCH_TEXTS);
}

// The benchmark's loop, with a client that only resolves each send in the next turn.
const SENDS = 1_000_000;
for (const openSends of [1000, 10_000]) {
  const pending: (() => void)[] = [];
  const resolveAll = (): void => {
    for (const resolve of pending.splice(0)) resolve();
  };
  const send = (): Promise<void> =>
    new Promise((resolve) => {
      if (pending.push(resolve) === 1) setImmediate(resolveAll);
    });
  const rounds: number[] = [];
  while (rounds.length < 9) {
    const { seconds } = await measured((latenciesMs) => produce(send, openSends, 1)(new Limit(SENDS, 0), latenciesMs));
    rounds.push((seconds * 1e6) / SENDS);
  }
  rows.push(`| awaiting and timing an empty send, with ${openSends} pending | ${median(rounds).toFixed(2)} | – |`);
}
await publishResults(new URL("../README.md", import.meta.url), "floors", rows.join("\n"), flags.write);
