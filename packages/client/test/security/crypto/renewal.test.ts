import { Deferred } from "@pulsewire/protocol/internal";
import { describe, expect, it } from "vitest";
import type { Producer } from "../../../src/producer/producer.ts";
import type { CryptoKeyReader, EncryptionKeyInfo } from "../../../src/security/crypto/crypto-key-reader.ts";
import { FakeBroker, send } from "../../producer/producer-fixture.ts";
import { outcome } from "../../test-kit.ts";
import { reactions } from "../../util/manual-clock.ts";
import { alice, bob, decrypt } from "./recipients.ts";

const HOUR_MS = 3_600_000;

/** A key reader that can be made to fail or block. */
class Keys implements CryptoKeyReader {
  asked = 0;
  failure: Error | undefined;
  held: Deferred<void> | undefined;

  async getPublicKey(name: string): Promise<EncryptionKeyInfo | undefined> {
    this.asked += 1;
    await this.held?.promise;
    if (this.failure !== undefined) throw this.failure;
    const pair = { alice, bob }[name];
    return pair === undefined ? undefined : { key: pair.publicKey };
  }

  getPrivateKey(): undefined {}
}

/** Sends a message and returns its wrapped data key, or undefined if it was not encrypted. */
function dataKeyOf(broker: FakeBroker, producer: Producer<string>): string | undefined {
  void send(producer, { value: "x" });
  const wrapped = broker.connection.sends().at(-1)?.metadata.encryptionKeys?.[0]?.value;
  return wrapped === undefined ? undefined : Buffer.from(wrapped).toString("hex");
}

async function start(cryptoFailureAction: "FAIL" | "SEND" = "FAIL") {
  const broker = new FakeBroker();
  const keys = new Keys();
  const producer = await broker.create({
    encryptionKeys: ["alice"],
    cryptoKeyReader: keys,
    cryptoFailureAction,
    batchingEnabled: false,
    sendTimeoutMs: 0,
  });
  return { broker, keys, producer };
}

describe("a producer's data key", () => {
  it("is reused, and renewed every four hours", async () => {
    const { broker, keys, producer } = await start();
    const first = dataKeyOf(broker, producer);
    await broker.clock.advance(4 * HOUR_MS - 1);
    expect([dataKeyOf(broker, producer), keys.asked]).toEqual([first, 1]);
    await broker.clock.advance(1);
    const second = dataKeyOf(broker, producer);
    expect(second).not.toBe(first);
    await broker.clock.advance(4 * HOUR_MS);
    expect(dataKeyOf(broker, producer)).not.toBe(second);
    expect(keys.asked).toBe(3);
  });

  it("stays in use during a slow renewal, without delaying or reordering sends", async () => {
    const { broker, keys, producer } = await start();
    const first = dataKeyOf(broker, producer);
    keys.held = new Deferred();
    await broker.clock.advance(4 * HOUR_MS);
    for (const value of ["a", "b"]) void send(producer, { value });
    expect(dataKeyOf(broker, producer)).toBe(first);
    keys.held.resolve();
    await reactions();
    expect(dataKeyOf(broker, producer)).not.toBe(first);
    const texts = broker.connection.sends().map((entry) => Buffer.from(decrypt(entry, "alice", alice)).toString());
    expect(texts).toEqual(["x", "a", "b", "x", "x"]);
  });

  it.each([
    ["FAIL", "CRYPTO"],
    ["SEND", "pending"],
  ] as const)("lasts four more hours if renewal fails, then %s applies", async (action, ending) => {
    const { broker, keys, producer } = await start(action);
    const first = dataKeyOf(broker, producer);
    keys.failure = new Error("the vault is shut");
    await broker.clock.advance(8 * HOUR_MS - 60_000);
    expect(dataKeyOf(broker, producer)).toBe(first);
    await broker.clock.advance(60_000);
    const sent = send(producer, { value: "late" });
    expect(await outcome(sent)).toBe(ending);
    expect(broker.connection.texts().at(-1) === "late").toBe(action === "SEND");
    if (action === "FAIL") await expect(sent).rejects.toThrow(/"alice": the vault is shut/);
    keys.failure = undefined;
    await broker.clock.advance(60_000);
    const next = dataKeyOf(broker, producer);
    expect(next).toMatch(/^04/);
    expect(next).not.toBe(first);
  });

  it("is replaced when the recipients change", async () => {
    const { broker, keys, producer } = await start();
    const first = dataKeyOf(broker, producer);
    await producer.setEncryptionKeys(["bob", "alice"]);
    expect(dataKeyOf(broker, producer)).not.toBe(first);
    await producer.setEncryptionKeys(["bob"]);
    void send(producer, { value: "for bob" });
    const entry = broker.connection.sends().at(-1);
    if (entry === undefined) throw new Error("nothing was sent");
    expect(Buffer.from(decrypt(entry, "bob", bob)).toString()).toBe("for bob");
    expect(entry.metadata.encryptionKeys).toHaveLength(1);
    await broker.clock.advance(4 * HOUR_MS);
    expect(broker.connection.sends().at(-1)?.metadata.encryptionKeys?.[0]?.key).toBe("bob");
    expect(keys.asked).toBe(1 + 2 + 1 + 1);
  });

  it("is kept when setEncryptionKeys fails", async () => {
    const { broker, producer } = await start();
    const first = dataKeyOf(broker, producer);
    await expect(producer.setEncryptionKeys(["alice", "carol"])).rejects.toMatchObject({
      code: "CRYPTO",
      message: expect.stringMatching(/"carol"/),
    });
    for (const wrong of [[], [""], "alice"]) {
      await expect(producer.setEncryptionKeys(wrong as never)).rejects.toMatchObject({ code: "INVALID_CONFIGURATION" });
    }
    expect(dataKeyOf(broker, producer)).toBe(first);
    await producer.close({ drain: false });
    await expect(producer.setEncryptionKeys(["alice"])).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
    const plain = await broker.create();
    await expect(plain.setEncryptionKeys(["alice"])).rejects.toMatchObject({ code: "NOT_ALLOWED" });
  });
});
