import { MessageId } from "@pulsewire/protocol";
import { expect, it, vi } from "vitest";
import { ReplayProducer } from "../../src/consumer/dead-letter/replay-producer.ts";
import type { ClientContext } from "../../src/core/client-context.ts";
import type { Message } from "../../src/message.ts";
import { Schema } from "../../src/schema/schema.ts";

const send = vi.hoisted(() => vi.fn());
vi.mock("../../src/consumer/dead-letter/dead-letter-producer.ts", () => ({
  DeadLetterProducer: class {
    send = send;
  },
}));

it("looks up a schema again after a failure, and then keeps it", async () => {
  const { info = expect.fail("no info") } = Schema.string;
  const schema = vi.fn().mockRejectedValueOnce(new Error("timed out")).mockResolvedValue({ info });
  const topic = "persistent://public/default/orders";
  const producer = new ReplayProducer({
    context: { lookup: { schema } } as unknown as ClientContext,
    signal: new AbortController().signal,
    retryTopic: `${topic}-s-RETRY`,
    versions: [info],
  });
  const fields = { topic: `${topic}-s-DLQ`, schemaVersion: Buffer.alloc(8), data: Buffer.from("a"), properties: {} };
  const deadLetter = { ...fields, messageId: MessageId.earliest } as unknown as Message<unknown>;
  const origin = { topic, subscription: "s", position: undefined, isLocal: false, properties: {} };

  const results = await Promise.allSettled([1, 2, 3].map(() => producer.send(deadLetter, origin)));
  expect(results).toMatchObject([{ status: "rejected" }, { status: "fulfilled" }, { status: "fulfilled" }]);
  expect(send.mock.calls.map((call) => call[2])).toEqual([info, info]);
  expect(schema).toHaveBeenCalledTimes(2);
});
