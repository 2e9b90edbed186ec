import type { Random } from "../fixtures/random.ts";

/**
 * The kind of value for each field number: `i` an id, usually an open one; `n` a number; `t` a topic; `s` a string; `b`
 * bytes; `m` message ids; `k` key/value pairs; `h` a schema; `y` sticky ranges; `p` a topic and subscription.
 */
type Fields = Readonly<Record<number, string>>;

/** Client commands by type number. */
const COMMANDS: Readonly<Record<number, Fields>> = {
  4: {
    1: "t",
    2: "s",
    3: "n",
    4: "i",
    5: "n",
    6: "s",
    7: "n",
    8: "n",
    9: "m",
    10: "k",
    11: "n",
    12: "h",
    13: "n",
    14: "n",
    15: "n",
    16: "n",
    17: "y",
    18: "k",
    19: "n",
  },
  5: { 1: "t", 2: "i", 3: "n", 4: "s", 5: "n", 6: "k", 7: "h", 8: "n", 9: "n", 10: "n", 11: "n", 12: "n", 13: "s" },
  10: { 1: "i", 2: "n", 3: "m", 4: "n", 6: "n", 7: "n", 8: "n" },
  11: { 1: "i", 2: "n" },
  12: { 1: "i", 2: "n", 3: "n" },
  15: { 1: "i", 2: "n" },
  16: { 1: "i", 2: "n" },
  20: { 1: "i", 2: "m", 3: "n" },
  21: { 1: "t", 2: "n", 6: "n" },
  23: { 1: "t", 2: "n", 3: "n", 7: "s", 8: "k" },
  25: { 1: "n", 4: "i" },
  28: { 1: "i", 2: "n", 3: "m", 4: "n" },
  29: { 1: "i", 2: "n" },
  32: { 1: "n", 2: "s", 3: "n", 4: "s", 5: "s" },
  34: { 1: "n", 2: "t", 3: "b" },
  37: { 1: "s", 2: "b", 3: "n" },
  39: { 1: "n", 2: "t", 3: "h" },
  50: { 1: "n", 2: "n", 3: "n" },
  52: { 1: "n", 2: "n", 3: "n", 4: "t" },
  54: { 1: "n", 2: "n", 3: "n", 4: "p" },
  56: { 1: "n", 2: "n", 3: "n", 4: "n" },
  58: { 1: "n", 2: "n", 3: "n", 4: "t", 5: "n" },
  60: { 1: "n", 2: "n", 3: "n", 4: "p", 5: "n" },
  62: { 1: "n", 2: "n" },
  64: { 1: "n", 2: "i", 3: "s", 4: "s", 5: "s" },
  67: { 1: "n", 2: "i" },
};

const TYPES = Object.keys(COMMANDS).map(Number);
const NUMBERS = [
  0n,
  1n,
  2n,
  3n,
  5n,
  10n,
  1000n,
  2n ** 31n - 1n,
  2n ** 32n - 1n,
  2n ** 53n,
  2n ** 63n - 1n,
  2n ** 64n - 1n,
];
const TEXTS = [
  "",
  "s",
  "public/default",
  "../..",
  "__proto__",
  "constructor",
  "a".repeat(70_000),
  "%2f%00",
  "\u0000",
  "ünï/cödé",
  "public//default",
  ".*",
  "(a+)+$",
  "[[[[",
  "😀",
];

/** Reserved for hostile clients. */
export const HOSTILE_TOPICS: readonly string[] = [
  "persistent://public/default/hostile-0",
  "persistent://public/default/hostile-1",
  "non-persistent://public/default/hostile-2",
];

const TOPICS = [
  ...HOSTILE_TOPICS,
  ...HOSTILE_TOPICS,
  "persistent://public/default/hostile-0-partition-0",
  "persistent://public/default/hostile-3-partition--1",
  "persistent://public/default/hostile-3-partition-99999999999999999999",
  "persistent://public/default/",
  "persistent://public/default/__proto__",
  "persistent://__proto__/constructor/toString",
  "persistent://public/default/a/b/../../c",
  "persistent://public/default/\u0000",
  "persistent://public/default/%2e%2e%2f",
  "persistent://pulsar/system/transaction_coordinator_assign-partition-0",
  "://",
  "hostile-5",
  "a".repeat(10_000),
];

/** Returns a well-formed frame with nonsensical values. */
export function absurdCommand(random: Random): Buffer {
  const type = random.pick(TYPES);
  const fields = COMMANDS[type] ?? {};
  const body: Buffer[] = [];
  for (const [number, kind] of Object.entries(fields)) {
    // Rarely omit the first fields: most are required, and decoding would fail early.
    if (random.once(Number(number) > 5 ? 2 : 300)) continue;
    const repeated = random.once(60) ? random.below(3000) : random.once(8) ? 3 : 1;
    const isRepeatable = "mktp".includes(kind) || random.once(50);
    for (let i = isRepeatable ? repeated : 1; i > 0; i--) body.push(field(Number(number), kind, random));
  }
  return frame(type, Buffer.concat(body));
}

/** Returns a SEND whose command, metadata and payload are inconsistent. */
export function absurdSend(random: Random): Buffer {
  const send = Buffer.concat(
    [1, 2, 3, 4, 5, 6, 7, 8].flatMap((number) =>
      number > 2 && random.once(2) ? [] : [field(number, number === 1 ? "i" : "n", random)],
    ),
  );
  const metadata = Buffer.concat([
    bytes(1, Buffer.from(random.pick(TEXTS))),
    varint(2, random.pick(NUMBERS)),
    varint(3, random.pick(NUMBERS)),
    // partition_key, ordering_key, event_time, num_messages_in_batch, compression, deliver_at_time, marker, txn, chunks
    ...[5, 6, 8, 9, 11, 18, 19, 20, 22, 23, 24, 26, 27, 28, 29].flatMap((number) =>
      random.once(3)
        ? [[5, 6, 18, 26].includes(number) ? bytes(number, random.bytes(8)) : varint(number, random.pick(NUMBERS))]
        : [],
    ),
  ]);
  const size = Buffer.alloc(4);
  size.writeUInt32BE(random.once(20) ? random.below(2 ** 32) : metadata.length);
  return withPayload(frame(6, send), Buffer.concat([size, metadata, random.bytes(random.below(200))]));
}

/** Appends a payload and updates the frame size. */
export function withPayload(command: Buffer, payload: Buffer): Buffer {
  const whole = Buffer.concat([command, payload]);
  whole.writeUInt32BE(whole.length - 4, 0);
  return whole;
}

function frame(type: number, body: Buffer): Buffer {
  const command = Buffer.concat([varint(1, BigInt(type)), bytes(type, body)]);
  const sizes = Buffer.alloc(8);
  sizes.writeUInt32BE(command.length + 4, 0);
  sizes.writeUInt32BE(command.length, 4);
  return Buffer.concat([sizes, command]);
}

function field(number: number, kind: string, random: Random): Buffer {
  switch (kind) {
    case "i":
      return varint(number, random.once(30) ? random.pick(NUMBERS) : 1n);
    case "n":
      return varint(number, random.pick(NUMBERS));
    case "t":
      return bytes(number, Buffer.from(random.pick(TOPICS)));
    case "s":
      return bytes(number, Buffer.from(random.pick(TEXTS)));
    case "m":
      return bytes(number, messageId(random));
    case "k":
      return bytes(number, Buffer.concat([bytes(1, text(random)), bytes(2, text(random))]));
    case "h":
      return bytes(number, schema(random));
    case "y":
      return bytes(number, stickyRanges(random));
    case "p":
      return bytes(number, Buffer.concat([bytes(1, Buffer.from(random.pick(TOPICS))), bytes(2, text(random))]));
    default:
      return bytes(number, random.bytes(random.below(20)));
  }
}

function text(random: Random): Buffer {
  return Buffer.from(random.pick(TEXTS));
}

/** Encodes ledger, entry, partition, batch index, ack set and batch size. */
function messageId(random: Random): Buffer {
  const near = (): bigint => (random.once(3) ? random.pick(NUMBERS) : BigInt(random.below(40)));
  const words = random.once(20) ? 5000 : random.below(3);
  return Buffer.concat([
    varint(1, near()),
    varint(2, near()),
    ...(random.once(2) ? [varint(3, random.pick(NUMBERS)), varint(4, random.pick(NUMBERS))] : []),
    ...Array.from({ length: words }, () => varint(5, random.pick(NUMBERS))),
    ...(random.once(2) ? [varint(6, random.pick(NUMBERS))] : []),
  ]);
}

function schema(random: Random): Buffer {
  const definitions = [
    Buffer.alloc(0),
    Buffer.from('{"type":"record","name":"__proto__","fields":[]}'),
    Buffer.from(`${"[".repeat(3000)}${"]".repeat(3000)}`),
    Buffer.from('{"type":"record","name":"R","fields":[{"name":"r","type":"R","default":{}}]}'),
    random.bytes(40),
  ];
  return Buffer.concat([
    bytes(1, text(random)),
    bytes(3, random.pick(definitions)),
    varint(4, BigInt(random.below(25))),
    ...(random.once(2) ? [bytes(5, Buffer.concat([bytes(1, text(random)), bytes(2, text(random))]))] : []),
  ]);
}

function stickyRanges(random: Random): Buffer {
  const count = random.once(10) ? 3000 : random.below(4);
  const ranges = Array.from({ length: count }, () =>
    bytes(3, Buffer.concat([varint(1, random.pick(NUMBERS)), varint(2, random.pick(NUMBERS))])),
  );
  return Buffer.concat([varint(1, BigInt(random.below(3))), ...ranges, varint(4, BigInt(random.below(2)))]);
}

function varint(number: number, value: bigint): Buffer {
  return Buffer.concat([plainVarint(BigInt(number) << 3n), plainVarint(value)]);
}

function bytes(number: number, value: Buffer): Buffer {
  return Buffer.concat([plainVarint((BigInt(number) << 3n) | 2n), plainVarint(BigInt(value.length)), value]);
}

function plainVarint(value: bigint): Buffer {
  const out: number[] = [];
  let rest = value;
  for (; rest > 127n; rest >>= 7n) out.push(Number(rest & 127n) | 128);
  out.push(Number(rest));
  return Buffer.from(out);
}
