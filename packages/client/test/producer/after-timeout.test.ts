import { describe, expect, it } from "vitest";
import { UploadWindow } from "../../src/connection/upload-window.ts";
import { NotConnectedError } from "../../src/errors.ts";
import type { Producer } from "../../src/producer/producer.ts";
import { FakeBroker, send } from "./producer-fixture.ts";

const TIMEOUT_MS = 2000;
const UNBATCHED = { sendTimeoutMs: TIMEOUT_MS, batchingEnabled: false };

/** A broker that reads only when told to, and sends no receipts. */
class ReadingBroker extends FakeBroker {
  #pongs: (() => void)[] = [];

  constructor(roundTripMs = 0) {
    super();
    this.prepare = (connection) => {
      connection.uploadWindow = new UploadWindow(this.clock, roundTripMs, (onPong) => this.#pongs.push(onPong));
    };
  }

  /** Answers the PINGs so far, and returns the frames that were written before that. */
  read(): Uint8Array[] {
    const frames = this.connection.frames.splice(0);
    for (const onPong of this.#pongs.splice(0)) onPong();
    return frames;
  }

  async timeOut(producer: Producer<string>): Promise<void> {
    const sent = send(producer, { value: "first" });
    await this.clock.advance(TIMEOUT_MS);
    await expect(sent).rejects.toMatchObject({ code: "TIMEOUT" });
    this.read();
  }
}

function burst(producer: Producer<string>, count: number, bytes = 10_000, letter = "x"): void {
  const value = letter.repeat(bytes);
  for (let index = 0; index < count; index++) void send(producer, { value });
}

describe("a producer after a send timeout", () => {
  it.each([
    { link: "a narrow link", roundTripMs: 0, readMs: 900, entries: [2, 2] },
    { link: "a fast link", roundTripMs: 40, readMs: 40, entries: [2, 16, 128, 354] },
    { link: "a distant link", roundTripMs: 490, readMs: 490, entries: [2, 5, 11, 23] },
  ])("writes as much as $link carries", async ({ roundTripMs, readMs, entries }) => {
    const broker = new ReadingBroker(roundTripMs);
    const producer = await broker.create(UNBATCHED);
    await broker.timeOut(producer);
    burst(producer, 500);
    for (const expected of entries) {
      await broker.clock.advance(readMs);
      expect(broker.read()).toHaveLength(expected);
    }
  });

  it("writes nothing behind its own timed-out retries until the broker has read them", async () => {
    const broker = new ReadingBroker();
    const producer = await broker.create(UNBATCHED);
    await broker.timeOut(producer);
    for (let round = 0; round < 3; round++) {
      burst(producer, 50);
      await broker.clock.advance(TIMEOUT_MS);
    }
    burst(producer, 50);
    expect([broker.read().length, broker.read().length]).toEqual([2, 2]);
  });

  it("starts small after each timeout, but regains its rate with the next PONG if the link was not the cause", async () => {
    const broker = new ReadingBroker();
    const producer = await broker.create(UNBATCHED);
    await broker.timeOut(producer);
    burst(producer, 1, 500_000);
    broker.read();
    await broker.clock.advance(TIMEOUT_MS - 10);
    burst(producer, 100);
    await broker.clock.advance(10);
    burst(producer, 200);
    expect([broker.read().length, broker.read().length]).toEqual([100, 200]);
  });

  it("keeps its window after a slow PONG, as when the event loop was blocked", async () => {
    const broker = new ReadingBroker();
    const producer = await broker.create(UNBATCHED);
    await broker.timeOut(producer);
    burst(producer, 1, 100_000);
    broker.read();
    burst(producer, 1, 60_000);
    await broker.clock.advance(TIMEOUT_MS - 10);
    broker.read();
    burst(producer, 50);
    expect(broker.read()).toHaveLength(50);
  });

  it("is not stuck if the smaller window is full of bytes that no PING follows", async () => {
    const broker = new ReadingBroker();
    const producer = await broker.create(UNBATCHED);
    await broker.timeOut(producer);
    burst(producer, 1, 2_000_000);
    broker.read();
    burst(producer, 3);
    await broker.clock.advance(TIMEOUT_MS);
    burst(producer, 1);
    expect([broker.read().length, broker.read().length]).toEqual([3, 1]);
  });

  it("makes batches that fit the window", async () => {
    const broker = new ReadingBroker();
    const producer = await broker.create({ sendTimeoutMs: TIMEOUT_MS });
    await broker.timeOut(producer);
    burst(producer, 200, 1000);
    const sizes = broker.read().map(({ length }) => length);
    expect(Math.max(...sizes)).toBeLessThan(20_000);
    expect(Math.min(...sizes)).toBeGreaterThan(10_000);
  });

  it("takes turns with the connection's other producers that have timed out, and does not hold back the rest", async () => {
    const broker = new ReadingBroker();
    const busy = await broker.create(UNBATCHED);
    const { uploadWindow, frames } = broker.connection;
    broker.prepare = (connection) => void Object.assign(connection, { uploadWindow, frames });
    const quiet = await broker.create(UNBATCHED);
    const unaffected = await broker.create(UNBATCHED);
    await broker.timeOut(busy);
    await broker.timeOut(quiet);
    burst(busy, 50, 30_000, "b");
    burst(quiet, 1, 10, "q");
    burst(unaffected, 3, 30_000, "u");
    for (const expected of ["buuu", "b", "qb"]) {
      await broker.clock.advance(expected === "qb" ? 0 : 900);
      expect(String.fromCharCode(...broker.read().map((frame) => frame.at(-1) ?? 0))).toBe(expected);
    }
  });

  it("resends on a new connection, although the old one's window was full", async () => {
    const broker = new ReadingBroker();
    const producer = await broker.create(UNBATCHED);
    await broker.timeOut(producer);
    burst(producer, 10);
    broker.connection.close(new NotConnectedError("lost"));
    await broker.reconnect();
    expect([broker.read().length, broker.read().length]).toEqual([2, 8]);
  });
});

it.each([
  ["open", true],
  ["lost", false],
])(
  "names a publish rate limit as a possible cause of a timeout if the connection is %s: %s",
  async (state, isNamed) => {
    const broker = new FakeBroker();
    const sent = send(await broker.create(UNBATCHED), { value: "a" });
    if (state === "lost") {
      broker.prepare = (connection) => {
        connection.producerAnswer = "never";
      };
      broker.connection.close(new NotConnectedError("lost"));
    }
    await broker.clock.advance(TIMEOUT_MS);
    const { message } = await sent.then(
      () => new Error("sent"),
      (error: Error) => error,
    );
    expect([message.startsWith("timed out after 2000 ms"), message.includes("publish rate limit")]).toEqual([
      true,
      isNamed,
    ]);
  },
);
