import { MessageId } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import type { Message } from "../src/message.ts";
import { formatIdentity, identityOf, identityOfKey } from "../src/message-identity.ts";

type Fields = Partial<Message<unknown>>;

const topic = "persistent://public/default/orders";
const segment = (id: number): string => `segment://public/default/orders/0000-ffff-${id}`;
const generated = { producerName: `pw-${"a".repeat(20)}` };
const origin = { REAL_TOPIC: topic, REAL_SUBSCRIPTION: "s", ORIGIN_MESSAGE_ID: "1:2:-1" };

function idOf(fields: Fields): string {
  const sent = { publishTime: 1000, producerName: "p", sequenceId: 0n, data: Buffer.from("a"), isNull: false };
  return identityOf({ topic, messageId: new MessageId(1, 2), properties: {}, ...sent, ...fields } as Message<unknown>);
}

function expectDistinct(messages: readonly Fields[]): void {
  expect(new Set(messages.map(idOf)).size).toBe(messages.length);
}

it("never changes the ids that users have stored", () => {
  const copy = { topic: `${topic}-s-DLQ`, properties: origin };
  expect([idOf({}), idOf(copy), identityOfKey("publisher", topic, "k")]).toMatchInlineSnapshot(`
    [
      "49513713918037b3589a494833a78cae",
      "98fe6431904c5e23d89742f37e36e654",
      "e4556a8f89218466b8080bfde3f8fb1e",
    ]
  `);
  expect(idOf(generated)).toMatchInlineSnapshot(`"b4b8dd904873f4e607e0c7f64e4c26cd"`);
});

it("distinguishes topics, partitions, segments, batch members and reused positions", () => {
  const topics = [topic, `${topic}2`, `${topic}-partition-0`, `${topic}-partition-1`, segment(0), segment(1)];
  const ids = [new MessageId(2, 2), new MessageId(1, 3), new MessageId(1, 2, -1, 0), new MessageId(1, 2, -1, 1)];
  expectDistinct([
    ...topics.map((topic) => ({ topic })),
    ...ids.map((messageId) => ({ messageId })),
    { publishTime: 1001 },
  ]);
});

it("ignores the position of a message only if its producer's name is generated", () => {
  const elsewhere = { messageId: new MessageId(3, 4) };
  expect(idOf({ ...generated, ...elsewhere })).toBe(idOf(generated));
  const changes: Fields[] = [
    {},
    { topic: `${topic}2` },
    { producerName: `pw-${"b".repeat(20)}` },
    { sequenceId: 1n },
    { publishTime: 1001 },
    { messageId: new MessageId(1, 2, -1, 0) },
    { producerName: "pw-orders" },
    { producerName: "pw-orders", ...elsewhere },
  ];
  expectDistinct(changes.map((change) => ({ ...generated, ...change })));
});

it("distinguishes non-persistent messages of the same millisecond", () => {
  const changes: Fields[] = [{}, { sequenceId: 1n }, { producerName: "q" }, { data: Buffer.from("b") }];
  expectDistinct(changes.map((change) => ({ topic: `non-${topic}`, ...change })));
});

it("reads a stored id on its topic and in another client's copies, but not from forwarded properties", () => {
  const id = identityOfKey("publisher", "topic://public/default/orders", "k");
  const properties = { ...origin, PULSEWIRE_ID: formatIdentity(id, topic) };
  const own = [`${topic}-partition-1`, segment(3), `${topic}-s-RETRY-partition-0`, `${topic}-partition-1-s-DLQ`];
  const others = [`${topic}-paid`, `${topic}-paid-s-RETRY`];
  expect([...own, ...others].filter((topic) => idOf({ topic, properties }) === id)).toEqual(own);
});

it("keeps an id when another client dead-letters from a retry topic that several topics share", () => {
  const id = idOf({});
  const properties = { ...origin, PULSEWIRE_ID: formatIdentity(id, `${topic}2-s-RETRY`) };
  expect(idOf({ topic: `${topic}2-s-DLQ`, properties })).toBe(id);
  expect(idOf({ topic: `${topic}2-other-DLQ`, properties })).not.toBe(id);
});

it("matches another client's copies only if their origin and content are equal", () => {
  const retry = { topic: `${topic}-s-RETRY`, properties: { ...origin, a: "1", b: "2", RECONSUMETIMES: "1" } };
  const dead = { topic: `${topic}-s-DLQ`, publishTime: 2000, properties: { b: "2", a: "1", ...origin } };
  expect(idOf(dead)).toBe(idOf(retry));
  const changes: Fields[] = [
    {},
    { topic },
    { key: "k" },
    { data: Buffer.from("b") },
    { properties: { ...retry.properties, a: "2" } },
    { properties: { ...retry.properties, ORIGIN_MESSAGE_ID: "1:3:-1" } },
  ];
  expectDistinct([{ messageId: new MessageId(1, 3) }, ...changes.map((change) => ({ ...retry, ...change }))]);
});
