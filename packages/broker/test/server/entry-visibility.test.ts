import { encodeBrokerEntryMetadata } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { Entry } from "../../src/storage/entry.ts";
import { startFixture } from "./listener-fixture.ts";

const CHECKSUM = "0e01aabbccdd";
const REST = "0000000061626364";
const METADATA = Buffer.from(encodeBrokerEntryMetadata({ brokerTimestamp: 5, index: 9 }));
const ENTRY_METADATA = `0e02${METADATA.length.toString(16).padStart(8, "0")}${METADATA.toString("hex")}`;
const message = { consumerId: 1, messageId: { ledgerId: 3, entryId: 0, partition: -1 } };
const entry = (tail = ""): Entry =>
  new Entry({ ledgerId: 3, entryId: 0 }, Buffer.from(`${CHECKSUM}${REST}${tail}`, "hex"), METADATA);

describe("a MESSAGE", () => {
  it.each([
    [
      "carries entry metadata if the protocol version, client and broker all allow it",
      18,
      true,
      true,
      `${ENTRY_METADATA}${CHECKSUM}`,
    ],
    ["omits entry metadata for an older client", 17, true, true, CHECKSUM],
    ["omits entry metadata if the client did not request it", 21, false, true, CHECKSUM],
    ["omits entry metadata if the broker does not expose it", 21, true, false, CHECKSUM],
    ["carries no checksum for a client below version 11", 10, true, true, ""],
  ])("%s", async (_what, protocolVersion, supportsBrokerEntryMetadata, isExposed, head) => {
    const { listener, open } = await startFixture({ config: { exposeBrokerEntryMetadataToClient: isExposed } });
    const client = await open();
    await client.connect({ protocolVersion, featureFlags: { supportsBrokerEntryMetadata } });
    const [connection] = listener.connections;
    const bytes = connection?.sendMessage(message, entry());
    const received = await client.next();
    expect(received?.type).toBe("MESSAGE");
    expect(received?.payload?.toString("hex")).toBe(`${head}${REST}`);
    expect(bytes).toBeGreaterThan(received?.payload?.length ?? 0);
  });

  it("arrives whole when it is large, with and without entry metadata", async () => {
    const { listener, open } = await startFixture();
    for (const supportsBrokerEntryMetadata of [true, false]) {
      const client = await open();
      await client.connect({ featureFlags: { supportsBrokerEntryMetadata } });
      const connection = [...listener.connections].at(-1);
      const tail = "5a".repeat(500_000);
      connection?.sendMessage(message, entry(tail));
      connection?.send("PING", {});
      const received = await client.next();
      expect(received?.payload?.toString("hex")).toBe(
        `${supportsBrokerEntryMetadata ? ENTRY_METADATA : ""}${CHECKSUM}${REST}${tail}`,
      );
      await client.expect("PING");
    }
  });
});

describe("an old client", () => {
  it("is disconnected instead of receiving CLOSE_PRODUCER", async () => {
    const { listener, fake, open } = await startFixture();
    const client = await open();
    await client.connect({ protocolVersion: 4 });
    const [connection] = listener.connections;
    connection?.send("CLOSE_PRODUCER", { producerId: 1, requestId: -1 });
    await client.closed;
    expect(client.received).toEqual([]);
    expect(fake.closeReasons).toEqual([expect.stringContaining("protocol version does not support")]);
  });

  it("does not receive newer commands", async () => {
    const { listener, open } = await startFixture();
    const client = await open();
    await client.connect({ protocolVersion: 8 });
    const [connection] = listener.connections;
    connection?.send("ACTIVE_CONSUMER_CHANGE", { consumerId: 1, isActive: true });
    connection?.send("REACHED_END_OF_TOPIC", { consumerId: 1 });
    await client.settled();
  });
});
